# A cluster on one machine, behind a proxy with TLS. The guide is in docs/operations/install.md, "With Docker Compose".
# `.env` beside this file has DOMAIN, the passwords, and any further settings of Rookery.
name: rookery

x-service: &service
  restart: unless-stopped
  security_opt: ["no-new-privileges:true"]
  networks: [servers]
  # Unlike the default driver, this one limits the size of logs.
  logging: { driver: local }

x-settings: &settings
  PUBLIC_URL: https://${DOMAIN:?set it in .env}
  # /tmp is in memory.
  VIDEO_WORK_FOLDER: /data/work
  DATABASE_URL: postgres://rookery:${POSTGRES_PASSWORD:?set it in .env}@postgres/rookery
  REDIS_URL: redis://:${REDIS_PASSWORD:?set it in .env}@redis
  NATS_URL: nats://rookery:${NATS_PASSWORD:?set it in .env}@nats:4222
  # Docker takes its networks from these ranges. Fronts publish no port, so clients come only through the proxy.
  TRUSTED_PROXIES: 10.0.0.0/8,172.16.0.0/12,192.168.0.0/16

x-rookery: &rookery
  <<: *service
  image: ${IMAGE:-rookery}
  # The image is your own build. Docker must not fetch a stranger's image of the same name.
  pull_policy: never
  env_file: .env
  read_only: true
  cap_drop: [ALL]
  tmpfs: [/tmp]
  # With BACKUP_TO=/backups in `.env`, the second volume gets a backup every night.
  volumes: ["data:/data", "backups:/backups"]
  # A process ends by itself within 20 s.
  stop_grace_period: 30s
  depends_on:
    migrate: { condition: service_completed_successfully }
    redis: { condition: service_started }
    nats: { condition: service_started }

services:
  proxy:
    <<: *service
    image: caddy:2
    environment:
      DOMAIN: ${DOMAIN}
      FRONTS: front1:8080 front2:8080
    ports: ["${HTTP_PORT:-80}:80", "${HTTPS_PORT:-443}:443", "${HTTPS_PORT:-443}:443/udp"]
    volumes: ["./Caddyfile:/etc/caddy/Caddyfile:ro", "certificates:/data"]
    networks: [edge]

  # A front listens for other members only in the network `servers`, where the proxy cannot connect.
  front1:
    <<: *rookery
    command: front
    environment: { <<: *settings, RUNNER_HOST: front1-member }
    networks: { edge: {}, servers: { aliases: [front1-member] } }
  front2:
    <<: *rookery
    command: front
    environment: { <<: *settings, RUNNER_HOST: front2-member }
    networks: { edge: {}, servers: { aliases: [front2-member] } }

  runner1:
    <<: *rookery
    command: runner
    environment: { <<: *settings, RUNNER_HOST: runner1 }
  runner2:
    <<: *rookery
    command: runner
    environment: { <<: *settings, RUNNER_HOST: runner2 }

  migrate:
    <<: *rookery
    command: migrate
    environment: *settings
    restart: "no"
    healthcheck: { disable: true }
    depends_on:
      postgres: { condition: service_healthy }

  postgres:
    <<: *service
    image: postgres:18
    command: postgres -c shared_buffers=1GB -c max_connections=200 -c max_locks_per_transaction=256
    environment:
      # With this locale, indexes do not depend on the C library of the image.
      POSTGRES_INITDB_ARGS: --encoding=UTF8 --locale=C --locale-provider=builtin --builtin-locale=C.UTF-8
      POSTGRES_USER: rookery
      POSTGRES_PASSWORD: ${POSTGRES_PASSWORD}
    volumes: ["postgres:/var/lib/postgresql"]
    shm_size: 256m
    stop_grace_period: 1m
    healthcheck:
      # Over TCP, since the first start runs a temporary server on the socket.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=rookery]
      interval: 5s
      start_period: 2m

  redis:
    <<: *service
    image: redis:8
    # Redis is only a cache: it saves nothing, and drops the least used keys when it is full.
    command: [redis-server, --requirepass, "${REDIS_PASSWORD}", --save, "", --maxmemory, 1gb, --maxmemory-policy, allkeys-lru]

  nats:
    <<: *service
    image: nats:2
    command: [--user, rookery, --pass, "${NATS_PASSWORD}"]

networks:
  edge:
  servers:

volumes:
  backups:
  certificates:
  data:
  postgres:
