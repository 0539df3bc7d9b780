# One node in a container. deploy/release.sh builds the image; docs/running.md has the first steps.
services:
  node:
    image: cityproof:${CITYPROOF_VERSION:?set it to the version of the image}
    # A fixed name can't be scaled, and the old container stops before a new one starts.
    # A second container on the same volume is refused by the node's lock.
    container_name: cityproof-node
    restart: unless-stopped
    stop_grace_period: 30s
    # It collects the desks of a gate that has crashed.
    init: true
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    ports:
      - "127.0.0.1:8080:8080" # for your proxy
      - "9090:9090"
    # The metrics of debug.listen are on the container's own loopback. For a Prometheus on the host, replace ports with this:
    # network_mode: host
    healthcheck:
      test: [CMD, cityproof-node, status, --config, node/node.yaml]
      interval: 1m
      start_period: 5m
    tmpfs: [/tmp]
    volumes:
      - node:/var/lib/cityproof
      # Without the machine's id, the node stops signing when a reboot renumbers the disk, and misses that the machine was cloned.
      - {type: bind, source: /etc/machine-id, target: /etc/machine-id, read_only: true}
      # The programs have Mozilla's certificates built in. To use the host's instead, mount their one file:
      # - /etc/ssl/certs/ca-certificates.crt:/etc/ssl/certs/ca-certificates.crt:ro

volumes:
  # It must be a local volume. Never restore it from a snapshot: it holds state/.
  node:
