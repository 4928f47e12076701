# The Debian package in an image. "tools/package" makes the package, docs/operator/containers.md shows how to use the image.
FROM debian:12-slim
COPY build/touchline_*.deb /tmp/
RUN apt-get update \
 && apt-get install --yes --no-install-recommends /tmp/touchline_*.deb \
 && rm -rf /tmp/touchline_*.deb /var/lib/apt/lists/*
# Whoever publishes the port decides who reaches it.
RUN sed -i 's/  listen = "127.0.0.1:8080"/  listen = "0.0.0.0:8080"\n  unsafe-plain-http-beyond-loopback = true/' /etc/touchline/touchline.conf
USER touchline
VOLUME /var/lib/touchline
EXPOSE 8080
CMD ["touchline", "node", "--config", "/etc/touchline/touchline.conf"]
