# A whole cluster on one machine. Build the image first (see Dockerfile), then: docker compose -f dist/container/compose.yaml up
#
# It is a real shop; dist/README.md says how to set it up. For the demo, add --catalogue demo to the replica managers.
#
# A replica manager that was retired would return at its next start, so remove it from this file in the same minute.
name: grapevine

x-process: &process
  image: ${GRAPEVINE_IMAGE:-grapevine}
  restart: on-failure
  read_only: true
  tmpfs: [/tmp:exec] # SQLite's and Argon2's libraries are unpacked there
  cap_drop: [ALL]
  security_opt: [no-new-privileges:true]
  depends_on: {key: {condition: service_completed_successfully}}

x-replica: &replica
  <<: *process
  # Alive is enough: the front ends find out by themselves which replica manager answers.
  healthcheck: {test: [CMD, curl, -fsS, "http://127.0.0.1:7100/healthz"], interval: 10s, start_period: 60s}

services:
  # Creates the secret that the others share, once.
  key:
    image: ${GRAPEVINE_IMAGE:-grapevine}
    entrypoint: [bash, -ec]
    command: ["[ -s /key/cluster.key ] || (umask 077; echo \"encrypted-$$(head -c 32 /dev/urandom | od -An -v -tx1 | tr -d ' \\n')\" >/key/cluster.key)"]
    volumes: [key:/key]

  rm1:
    <<: *replica
    command: replica --name rm1 --listen 0.0.0.0:7100 --advertise rm1:7100 --data /data/rm1 --cluster-key /key/cluster.key --peers rm2=rm2:7100,rm3=rm3:7100
    volumes: [key:/key:ro, rm1:/data]
  rm2:
    <<: *replica
    command: replica --name rm2 --listen 0.0.0.0:7100 --advertise rm2:7100 --data /data/rm2 --cluster-key /key/cluster.key --peers rm1=rm1:7100,rm3=rm3:7100
    volumes: [key:/key:ro, rm2:/data]
  rm3:
    <<: *replica
    command: replica --name rm3 --listen 0.0.0.0:7100 --advertise rm3:7100 --data /data/rm3 --cluster-key /key/cluster.key --peers rm1=rm1:7100,rm2=rm2:7100
    volumes: [key:/key:ro, rm3:/data]

  fe1:
    <<: *process
    command: frontend --name fe1 --listen 0.0.0.0:8080 --url http://127.0.0.1:8080 --cluster-key /key/cluster.key --replicas rm1=rm1:7100,rm2=rm2:7100,rm3=rm3:7100
    volumes: [key:/key:ro]
    ports: ["127.0.0.1:8080:8080"]
    healthcheck: {test: [CMD, curl, -fsS, "http://127.0.0.1:8080/readyz"], interval: 10s, start_period: 60s}

volumes: {key: {}, rm1: {}, rm2: {}, rm3: {}}
