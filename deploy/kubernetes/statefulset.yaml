# A three-node cluster with one volume per node. Never change the list of founders after the cluster is created.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: dynamokv
  labels:
    app.kubernetes.io/name: dynamokv
spec:
  serviceName: dynamokv-nodes
  replicas: 3
  # Pods must not wait for each other, because a node becomes ready only once it is a member.
  podManagementPolicy: Parallel
  # A node is ready before it has caught up, so an automatic rollout would stop the next node too early.
  # Delete one pod at a time, after "dynamokv admin wait --stop POD" (docs/operate/upgrade.md#rolling-restart).
  updateStrategy:
    type: OnDelete
  selector:
    matchLabels:
      app.kubernetes.io/name: dynamokv
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dynamokv
    spec:
      # A node shuts down within 10 seconds.
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: dynamokv
      containers:
        - name: node
          image: dynamokv:latest
          imagePullPolicy: IfNotPresent
          # A pod that is not among the founders joins the cluster through them.
          command:
            - sh
            - -c
            - |
              case ,$DynamoKv__Cluster__Founders in
                , | *,"$NODE_ID"=*) ;;
                *)
                  export DynamoKv__Cluster__Seeds="$(echo "$DynamoKv__Cluster__Founders" | sed 's/[^,=]*=//; s/,[^,=]*=/,/g; s/+[^,]*//g')"
                  export DynamoKv__Node__Address="http://$NODE_ID.dynamokv-nodes:8080"
                  unset DynamoKv__Cluster__Founders
                  ;;
              esac
              exec dotnet DynamoKv.Web.dll "$@"
            - sh
          args: ["node"]
          ports:
            - name: http
              containerPort: 8080
            - name: nodes
              containerPort: 9080
          env:
            - name: NODE_ID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: DynamoKv__Cluster__Name
              value: dynamokv
            - name: DynamoKv__Cluster__Founders
              value: dynamokv-0=http://dynamokv-0.dynamokv-nodes:8080,dynamokv-1=http://dynamokv-1.dynamokv-nodes:8080,dynamokv-2=http://dynamokv-2.dynamokv-nodes:8080
            # Additional host names that clients can use to reach a node.
            - name: DynamoKv__Hosts
              value: dynamokv;*.svc.cluster.local
            # Clients use plain HTTP on the private pod network, which network-policy.yaml restricts. Traffic between
            # nodes still uses TLS if the Secret has a certificate. Expose the Service only through a TLS proxy.
            - name: DynamoKv__Security__AllowPlaintext
              value: "true"
            - name: DynamoKv__Security__Tokens__0__Name
              value: operator
            - name: DynamoKv__Security__Tokens__0__Scopes
              value: read,write,admin
            - name: DYNAMOKV_SECRETS
              value: /secrets
            - name: Logging__Console__FormatterName
              value: json
          # A node responds to /health/live while it checks its database, so this limit does not depend on data size.
          startupProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 3
          resources:
            requests:
              cpu: 500m
              memory: 512Mi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: data
              mountPath: /data
            - name: scratch
              mountPath: /tmp
            - name: secrets
              mountPath: /secrets
              readOnly: true
      volumes:
        - name: scratch
          emptyDir:
            sizeLimit: 64Mi
        - name: secrets
          secret:
            secretName: dynamokv
            defaultMode: 0440
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: ["ReadWriteOnce"]
        resources:
          requests:
            storage: 10Gi
