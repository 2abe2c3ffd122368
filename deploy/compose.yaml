# A three-node cluster on one machine.
# In this folder, run "dynamokv secrets secrets" (or ./make-secrets.sh), and then "docker compose up --build".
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
  secrets:
    - source: cluster-secret
      target: DynamoKv__Security__ClusterSecret
    - source: token-sha256
      target: DynamoKv__Security__Tokens__0__Sha256
    - source: token-scopes
      target: DynamoKv__Security__Tokens__0__Scopes
    - source: node-certificate
      target: DynamoKv__Security__NodeCertificate
    - source: node-key
      target: DynamoKv__Security__NodeKey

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
    volumes: ["node-1:/data"]
  node-2:
    <<: *node
    environment:
      <<: *settings
      NODE_ID: node-2
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["node-2:/data"]
  node-3:
    <<: *node
    environment:
      <<: *settings
      NODE_ID: node-3
    ports: ["127.0.0.1:8083:8080"]
    volumes: ["node-3:/data"]

secrets:
  cluster-secret:
    file: secrets/DynamoKv__Security__ClusterSecret
  token-sha256:
    file: secrets/DynamoKv__Security__Tokens__0__Sha256
  token-scopes:
    file: secrets/DynamoKv__Security__Tokens__0__Scopes
  node-certificate:
    file: secrets/DynamoKv__Security__NodeCertificate
  node-key:
    file: secrets/DynamoKv__Security__NodeKey

volumes:
  node-1:
  node-2:
  node-3:
