# A cluster on one machine: a proxy and four storage nodes in four zones. See docs/run/docker.md.
#
#   docker compose up -d --build --wait      run this in the repository or in this directory
#   docker/cluster add node5                 all commands: docker/cluster --help

name: martlet

x-server: &server
  image: martlet
  # The service "init" builds this image. Never pull it: a registry may have another one of that name.
  pull_policy: never
  read_only: true
  # These servers do not use /data. Without a mount there, each would leave an empty volume behind.
  tmpfs: [/tmp, /data]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  restart: unless-stopped
  # Longer than a server needs to finish its running requests.
  stop_grace_period: 30s

x-environment: &environment
  # All servers share this machine.
  MARTLET_MEMORY: ${MARTLET_MEMORY:-1g}
  MARTLET_HEAP: ${MARTLET_HEAP:-256m}
  MARTLET_JVM_OPTS: ${MARTLET_CONTAINER_JVM_OPTS:-}
  # Each server has its own copies of the rings. "martlet cluster apply" replaces them.
  MARTLET_CLUSTER__CLUSTER__RING_DIRECTORY: /var/lib/martlet/rings
  # How often each device is compared with the others. Commands that wait for data to move wait for two passes.
  MARTLET_REPLICATOR__REPLICATION__INTERVAL: ${MARTLET_REPLICATION_INTERVAL:-30 s}

x-node: &node
  <<: *server
  entrypoint: [/opt/martlet/docker/start]
  command: [node]
  networks: [cluster]
  environment:
    <<: *environment
    # Passed on if they are set. The nodes share a disk and processors with the other programs of this machine.
    MARTLET_REPLICATOR__REPLICATION__PERCENT_BESIDE_CLIENTS:
    MARTLET_OBJECT_SERVER__STORE__RESERVE_PERCENT:
    MARTLET_OBJECT_SERVER__STORE__RESERVE_HARD_PERCENT:
    MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_PERCENT:
    MARTLET_CONTAINER_SERVER__REQUESTS__RESERVE_HARD_PERCENT:
  depends_on: &made
    init:
      condition: service_completed_successfully

services:
  # Makes the cluster's secret and rings at the first start. Never changes existing ones.
  init:
    <<: *server
    build:
      context: ..
      dockerfile: docker/Dockerfile
      args:
        COMMIT: ${MARTLET_COMMIT:-}
    restart: "no"
    network_mode: none
    entrypoint: [/opt/martlet/docker/init]
    command: [node1, node2, node3, node4]
    environment:
      MARTLET_ADDRESS: ${MARTLET_ADDRESS:-127.0.0.1}
      MARTLET_USER: ${MARTLET_USER:-test:tester}
      MARTLET_KEY: ${MARTLET_KEY:-testing}
    healthcheck: {disable: true}
    volumes: ["config:/etc/martlet"]

  node1:
    <<: *node
    hostname: node1
    volumes: ["config:/etc/martlet:ro", "node1:/srv/martlet/d1", "node1-state:/var/lib/martlet"]
  node2:
    <<: *node
    hostname: node2
    volumes: ["config:/etc/martlet:ro", "node2:/srv/martlet/d1", "node2-state:/var/lib/martlet"]
  node3:
    <<: *node
    hostname: node3
    volumes: ["config:/etc/martlet:ro", "node3:/srv/martlet/d1", "node3-state:/var/lib/martlet"]
  node4:
    <<: *node
    hostname: node4
    volumes: ["config:/etc/martlet:ro", "node4:/srv/martlet/d1", "node4-state:/var/lib/martlet"]

  # More nodes for later. To start one, run: docker/cluster add node5
  node5:
    <<: *node
    hostname: node5
    profiles: [node5]
    volumes: ["config:/etc/martlet:ro", "node5:/srv/martlet/d1", "node5-state:/var/lib/martlet"]
  node6:
    <<: *node
    hostname: node6
    profiles: [node6]
    volumes: ["config:/etc/martlet:ro", "node6:/srv/martlet/d1", "node6-state:/var/lib/martlet"]

  # Keeps the ports for clients open, and hands them to the running proxy: see docs/run/docker.md.
  front:
    <<: *server
    command: [keep-ports, --directory, /run/martlet, "8080", "6203"]
    environment:
      MARTLET_JVM_OPTS: -Xms8m -Xmx24m -XX:+UseSerialGC -XX:TieredStopAtLevel=1
    networks: [cluster]
    ports:
      - "${MARTLET_ADDRESS:-127.0.0.1}:${MARTLET_PORT:-8080}:8080"
      # The metrics of the proxy. Those of a node are at http://node1:6200/metrics, within the network.
      - "${MARTLET_ADDRESS:-127.0.0.1}:${MARTLET_METRICS_PORT:-6203}:6203"
    volumes: ["front:/run/martlet"]

  # Proxy and front can start in any order, so depends_on does not name front.
  proxy:
    <<: *server
    entrypoint: [/opt/martlet/docker/start]
    command: [proxy-server]
    networks: [cluster]
    environment:
      <<: *environment
      MARTLET_PROXY_SERVER__LISTEN__KEPT_PORTS: /run/martlet
      MARTLET_PROXY_SERVER__METRICS__BIND_IP: 0.0.0.0
      MARTLET_PROXY_SERVER__METRICS__BIND_PORT: "6203"
    volumes: ["config:/etc/martlet:ro", "proxy-state:/var/lib/martlet", "front:/run/martlet"]
    depends_on:
      <<: *made
      node1: {condition: service_healthy}
      node2: {condition: service_healthy}
      node3: {condition: service_healthy}
      node4: {condition: service_healthy}

  # For commands, such as changes of rings. docker/cluster uses it, and you can, too:
  #   docker compose run --rm admin martlet status
  admin:
    <<: *server
    profiles: [admin]
    restart: "no"
    entrypoint: []
    command: [bash]
    healthcheck: {disable: true}
    networks: [cluster]
    environment:
      MARTLET_HEAP: 256m
      MARTLET_JVM_OPTS: ${MARTLET_CONTAINER_JVM_OPTS:-}
      # No ring names the proxy, which keeps the cluster's record for the commands.
      MARTLET_CLUSTER__CLUSTER__PROXIES: proxy:8080
      # The volumes share a disk with the other files of this machine.
      MARTLET_CLUSTER__HEALTH__FILL_WARNING_PERCENT: ${MARTLET_FILL_WARNING_PERCENT:-95}
    volumes: ["config:/etc/martlet"]

networks:
  cluster:

volumes:
  config:
  front:
  proxy-state:
  node1:
  node1-state:
  node2:
  node2-state:
  node3:
  node3-state:
  node4:
  node4-state:
  node5:
  node5-state:
  node6:
  node6-state:
