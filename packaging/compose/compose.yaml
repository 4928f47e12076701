# One Touchline server behind Caddy, which obtains and renews its HTTPS certificate. Keep the Caddyfile in the same folder,
# and write a file .env there with DOMAIN, IMAGE and any TOUCHLINE_ settings. See docs/operator/containers.md.
name: touchline

x-service: &service
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ['no-new-privileges:true']
  logging:
    driver: json-file
    options: { max-size: 10m, max-file: '3' }

services:
  server:
    <<: *service
    image: ${IMAGE:?Set IMAGE in .env to the name that docker load printed}
    env_file: .env
    environment:
      TOUCHLINE_FRONT_PUBLIC_ADDRESS: https://${DOMAIN:?Set DOMAIN in .env to the public name of this server}
      # The engine gives the proxy a private address. Do not publish port 8080, or visitors could claim any address.
      TOUCHLINE_FRONT_TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16,fc00::/7
      TOUCHLINE_BACKUP_FOLDER: ${TOUCHLINE_BACKUP_FOLDER:-/var/backups/touchline}
    volumes:
      - data:/var/lib/touchline
      - backups:/var/backups/touchline
    tmpfs: [/tmp]
    ulimits:
      nofile: 65536
    # Longer than cluster.drain-timeout.
    stop_grace_period: 30s
    healthcheck:
      test: [CMD, touchline, health]
      interval: 10s
      start_period: 5m

  proxy:
    <<: *service
    image: caddy:2
    cap_add: [NET_BIND_SERVICE]
    environment:
      DOMAIN: ${DOMAIN}
    ports: ['80:80', '443:443', '443:443/udp']
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro,z
      - certificates:/data
    tmpfs: [/config]
    depends_on: [server]

volumes:
  data:
  backups:
  certificates:
