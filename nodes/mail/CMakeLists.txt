# nodes/mail/: letters to people, written and handed to a mail server.
touchline_room(mail HEADERS actor OPTIMIZED little
  SOURCES
    header_text.cpp
    letter.cpp
    subscription_key.cpp
    league_news.cpp
    letter_writer.cpp
    mail_role.cpp
    mail_sender.cpp
    smtp_connection.cpp
    smtp_reply.cpp
  LINKS touchline_seasons PkgConfig::curl)
