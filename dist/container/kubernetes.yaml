# Three replica managers and two front ends. Push the image first (see Dockerfile), set its name below, and create the secret:
#
#   kubectl create secret generic grapevine --from-literal=cluster.key="encrypted-$(openssl rand -hex 32)"
#   kubectl apply -f kubernetes.yaml
#
# It is a real shop; dist/README.md says how to set it up. For the demo, add --catalogue demo to the replica managers.
#
# To remove rm-3, first scale down, then: grapevine cluster retire rm-3. The other way round it would return as a new member.
apiVersion: v1
kind: Service
metadata: {name: rm}
spec:
  clusterIP: None
  # The replica managers find each other before they are ready.
  publishNotReadyAddresses: true
  selector: {app: grapevine-replica}
  ports: [{name: links, port: 7100}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: rm}
spec:
  serviceName: rm
  replicas: 3
  # The first three start together, because they wait for each other. Updates still go one by one.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector: {matchLabels: {app: grapevine-replica}}
  template:
    metadata: {labels: {app: grapevine-replica}}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext: {runAsNonRoot: true, runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: grapevine-replica}}}}
      containers:
        - name: replica
          image: grapevine
          command: [bash, -ec]
          args:
            - |
              name=$HOSTNAME peers='' join=''
              umask 077
              # The group may read the mounted secret, but only its owner should. After a crash, the last copy is still there.
              install -m 600 /secret/cluster.key /run/grapevine/cluster.key
              echo "Authorization: Bearer $(grapevine credential --cluster-key /run/grapevine/cluster.key)" >/run/grapevine/header
              for other in rm-0 rm-1 rm-2; do
                [ "$other" = "$name" ] || peers+=${peers:+,}$other=$other.rm:7100 join+=${join:+,}http://$other.rm:7100
              done
              # The first three found the cluster, and later ones join it.
              case $name in rm-[012]) others=(--peers "$peers") ;; *) others=(--join "$join") ;; esac
              exec grapevine replica --name "$name" --listen 0.0.0.0:7100 --advertise "$name.rm:7100" --data "/data/$name" \
                --cluster-key /run/grapevine/cluster.key "${others[@]}"
          ports: [{name: links, containerPort: 7100}]
          startupProbe: {httpGet: {path: /healthz, port: links}, periodSeconds: 2, failureThreshold: 300}
          livenessProbe: {httpGet: {path: /healthz, port: links}, periodSeconds: 10, failureThreshold: 6}
          readinessProbe:
            exec: {command: [curl, -fsS, -H, "@/run/grapevine/header", "http://127.0.0.1:7100/readyz"]}
            periodSeconds: 5
          lifecycle:
            # Front ends stop sending calls before the process ends. Its next start ends the drain.
            preStop:
              exec:
                command: [bash, -c, 'grapevine cluster drain "$HOSTNAME" --url http://127.0.0.1:7100 --cluster-key /run/grapevine/cluster.key; sleep 2']
          resources: {requests: {cpu: 500m, memory: 900Mi}, limits: {memory: 1200Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: run, mountPath: /run/grapevine}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: secret, secret: {secretName: grapevine, defaultMode: 0400}}
        - {name: run, emptyDir: {medium: Memory}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
---
# A drained machine may take one replica manager away at a time: two of three are a majority.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: rm}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: grapevine-replica}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: fe}
spec:
  replicas: 2
  strategy: {rollingUpdate: {maxUnavailable: 0, maxSurge: 1}}
  selector: {matchLabels: {app: grapevine-frontend}}
  template:
    metadata: {labels: {app: grapevine-frontend}}
    spec:
      terminationGracePeriodSeconds: 60
      securityContext: {runAsNonRoot: true, runAsUser: 10001, runAsGroup: 10001, fsGroup: 10001, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: frontend
          image: grapevine
          command: [bash, -ec]
          args:
            - |
              umask 077
              install -m 600 /secret/cluster.key /run/grapevine/cluster.key
              exec grapevine frontend --name "$HOSTNAME" --listen 0.0.0.0:8080 --cluster-key /run/grapevine/cluster.key \
                --replicas rm-0=rm-0.rm:7100,rm-1=rm-1.rm:7100,rm-2=rm-2.rm:7100 ${PUBLIC_URL:+--url "$PUBLIC_URL"} \
                ${TRUSTED_PROXY:+--trusted-proxy "$TRUSTED_PROXY"}
          env:
            # The address that customers use, such as https://order.example.org
            - {name: PUBLIC_URL, value: ""}
            # The addresses of the ingress controller, such as 10.0.0.0/8, so that limits count each customer
            - {name: TRUSTED_PROXY, value: ""}
          ports: [{name: http, containerPort: 8080}]
          startupProbe: {httpGet: {path: /healthz, port: http}, periodSeconds: 2, failureThreshold: 60}
          livenessProbe: {httpGet: {path: /healthz, port: http}, periodSeconds: 10, failureThreshold: 6}
          readinessProbe: {httpGet: {path: /readyz, port: http}, periodSeconds: 5}
          lifecycle:
            # The load balancer needs some seconds to notice that this pod ends.
            preStop: {exec: {command: [sleep, "5"]}}
          resources: {requests: {cpu: 250m, memory: 400Mi}, limits: {memory: 700Mi}}
          securityContext: {allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: {drop: [ALL]}}
          volumeMounts:
            - {name: secret, mountPath: /secret, readOnly: true}
            - {name: run, mountPath: /run/grapevine}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: secret, secret: {secretName: grapevine, defaultMode: 0400}}
        - {name: run, emptyDir: {medium: Memory}}
        - {name: tmp, emptyDir: {}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: fe}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: grapevine-frontend}}}
---
apiVersion: v1
kind: Service
metadata: {name: grapevine}
spec:
  selector: {app: grapevine-frontend}
  ports: [{name: http, port: 80, targetPort: http}]
