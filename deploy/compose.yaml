# A three-node cluster on one machine.
# Create secrets/nodes as in docs/operate/install.md#containers, and then run "docker compose up --build".
name: dynamokv

x-node: &node
  image: dynamokv
  pull_policy: never
  command: ["node"]
  restart: unless-stopped
  read_only: true
  tmpfs: ["/tmp"]
  cap_drop: ["ALL"]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 15s

# The nodes mount a folder, because a container does not notice that a file mounted on its own has been deleted.
# The containers' user must be able to read it, so only the outer folder hides the secrets from other local users.
x-secrets: &secrets
  type: bind
  source: ./secrets/nodes
  target: /run/secrets
  read_only: true
  bind: { create_host_path: false }

x-settings: &settings
  DynamoKv__Cluster__Name: dynamokv
  DynamoKv__Cluster__Founders: node-1=http://node-1:8080,node-2=http://node-2:8080,node-3=http://node-3:8080
  # Clients use plain HTTP, because the ports are published only on loopback. Traffic between nodes still uses TLS.
  DynamoKv__Security__AllowPlaintext: "true"
  DynamoKv__Security__Tokens__0__Name: operator
  DYNAMOKV_SECRETS: /run/secrets
  Logging__Console__FormatterName: json

services:
  node-1:
    <<: *node
    # Only one service builds the shared image, because parallel builds of the same tag conflict.
    build:
      context: ..
      dockerfile: deploy/Dockerfile
      # Environment variables with these names override the Dockerfile's base images.
      args: ["SDK_IMAGE", "RUNTIME_IMAGE"]
    environment:
      <<: *settings
      NODE_ID: node-1
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["node-1:/data", *secrets]
  node-2:
    <<: *node
    environment:
      <<: *settings
      NODE_ID: node-2
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["node-2:/data", *secrets]
  node-3:
    <<: *node
    environment:
      <<: *settings
      NODE_ID: node-3
    ports: ["127.0.0.1:8083:8080"]
    volumes: ["node-3:/data", *secrets]

volumes:
  node-1:
  node-2:
  node-3:
