# Runs a sweep across several machines. No DynamoKv cluster is needed.
# Each pod of the first Job runs one part of the seeds and cells, and the second Job merges the results.
# Run all four commands for every sweep. Kubernetes never runs a finished Job again, so the first removes the old Jobs.
#   kubectl delete job dynamokv-sweep dynamokv-merge --ignore-not-found --cascade=foreground
#   kubectl apply -f deploy/kubernetes/sweep.yaml
#   kubectl wait --for=condition=complete --timeout=24h job/dynamokv-merge
#   kubectl logs job/dynamokv-merge
# Do not use "kubectl delete -f" with this file, because that also deletes the volume with all earlier results.
# The merged results are the same as those of a single machine. The merge Job logs their location on the volume.
# To run your own scenario, put it in the ConfigMap. Each version of the scenario gets its own results folder.
# An unchanged scenario reuses its results. To run it again, such as with a newer image, add a comment to it.
# To change the number of parts, set PARTS in both Jobs and completions in the first Job to the same value.
apiVersion: v1
kind: ConfigMap
metadata:
  name: dynamokv-sweep
  labels:
    app.kubernetes.io/name: dynamokv
data:
  sweep.yaml: |
    dynamokv: 1
    name: stale-reads-by-quorum
    summary: "Measures how often a read misses an acknowledged write while one node is paused."
    until: 20s
    cluster: { quorum: { n: 3, r: 1, w: 1 } }
    network: { latency: { dist: exponential, mean: 5ms } }
    workload: { clients: 4, rate: { open: 100/s }, keys: { count: 40 } }
    faults: [ { id: away, at: 5s, for: 5s, pause: { node: A } } ]
    assert: [ { id: kept, kind: no_lost_acked_writes } ]
    repeat: 200
    sweep: { cluster.quorum.r: [1, 2], cluster.quorum.w: [1, 2] }
---
# Every pod writes to this volume, so it needs a storage class that several machines can mount.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: dynamokv-sweep
  labels:
    app.kubernetes.io/name: dynamokv
spec:
  accessModes: ["ReadWriteMany"]
  resources:
    requests:
      storage: 10Gi
---
apiVersion: batch/v1
kind: Job
metadata:
  name: dynamokv-sweep
  labels:
    app.kubernetes.io/name: dynamokv
spec:
  completionMode: Indexed
  completions: 4
  parallelism: 4
  backoffLimit: 12
  template:
    metadata:
      # This label differs from that of the nodes, so that no Service routes client traffic to these pods.
      labels:
        app.kubernetes.io/name: dynamokv-sweep
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: part
          image: dynamokv:latest
          imagePullPolicy: IfNotPresent
          env:
            - name: PARTS
              value: "4"
          # A part fails only if it produces no results.csv. An unexpected verdict is a valid result.
          # If a pod is lost, its replacement resumes from the runs that were completed.
          command: ["sh", "-c"]
          args:
            - >-
              out=/results/$(sha256sum < /scenario/sweep.yaml | cut -c1-12)-of-$PARTS/part-$JOB_COMPLETION_INDEX;
              dotnet DynamoKv.Web.dll run /scenario/sweep.yaml --shard $((JOB_COMPLETION_INDEX + 1))/$PARTS --out "$out" --resume;
              test -e "$out/results.csv"
          resources:
            requests:
              cpu: "2"
              memory: 2Gi
            limits:
              cpu: "2"
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: results
              mountPath: /results
            - name: scratch
              mountPath: /tmp
            - name: scenario
              mountPath: /scenario
              readOnly: true
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: dynamokv-sweep
        - name: scratch
          emptyDir:
            sizeLimit: 64Mi
        - name: scenario
          configMap:
            name: dynamokv-sweep
---
# Waits until every part has written its results.csv, then merges the results.
apiVersion: batch/v1
kind: Job
metadata:
  name: dynamokv-merge
  labels:
    app.kubernetes.io/name: dynamokv
spec:
  backoffLimit: 4
  template:
    metadata:
      labels:
        app.kubernetes.io/name: dynamokv-sweep
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1654
        runAsGroup: 1654
        fsGroup: 1654
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: merge
          image: dynamokv:latest
          imagePullPolicy: IfNotPresent
          env:
            - name: PARTS
              value: "4"
          command: ["sh", "-c"]
          args:
            - >-
              out=/results/$(sha256sum < /scenario/sweep.yaml | cut -c1-12)-of-$PARTS;
              until [ "$(ls "$out"/part-*/results.csv 2>/dev/null | wc -l)" -ge "$PARTS" ]; do sleep 5; done;
              dotnet DynamoKv.Web.dll merge "$out"/part-* --out "$out/all";
              test -e "$out/all/results.csv" && echo "The results are in $out/all."
          resources:
            requests:
              cpu: 100m
              memory: 512Mi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: ["ALL"]
          volumeMounts:
            - name: results
              mountPath: /results
            - name: scratch
              mountPath: /tmp
            - name: scenario
              mountPath: /scenario
              readOnly: true
      volumes:
        - name: results
          persistentVolumeClaim:
            claimName: dynamokv-sweep
        - name: scratch
          emptyDir:
            sizeLimit: 64Mi
        - name: scenario
          configMap:
            name: dynamokv-sweep
