# The sweep of deploy/sweep in one file, for use without kustomize. The part after the ConfigMap is a copy of jobs.yaml.
# Run all five commands for every sweep. Kubernetes never runs a finished Job again, so the first removes the old Jobs.
#   kubectl delete job dynamokv-sweep dynamokv-merge --ignore-not-found --cascade=foreground
#   kubectl apply -f deploy/kubernetes/sweep.yaml
#   kubectl wait pvc/dynamokv-sweep --for=jsonpath='{.status.phase}'=Bound --timeout=5m &&
#   kubectl wait job/dynamokv-merge --for=jsonpath='{.status.conditions[0].status}'=True --timeout=24h &&
#   kubectl logs job/dynamokv-merge
# If the first wait times out, the storage class may lack ReadWriteMany. See "kubectl describe pvc dynamokv-sweep".
# Do not use "kubectl delete -f" with this file, because that also deletes the volume with all earlier results.
# To change the number of parts, set PARTS in both Jobs and completions in the first Job to the same value.
apiVersion: v1
kind: ConfigMap
metadata:
  name: dynamokv-sweep
  labels:
    app.kubernetes.io/name: dynamokv
data:
  sweep.yaml: |
    dynamokv: 2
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
# Each pod runs one part of the seeds and cells. If a pod is lost, its replacement resumes from the completed runs.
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
  # A part gives up after four failures. The two further attempts only record that for the merge Job.
  backoffLimitPerIndex: 5
  podFailurePolicy:
    rules:
      - { action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }
      - { action: FailIndex, onExitCodes: { operator: In, values: [42] } }
  template:
    metadata:
      # This label differs from that of the nodes, so that no Service routes client traffic to these pods.
      labels:
        app.kubernetes.io/name: dynamokv-sweep
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 1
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
            - name: FAILURES
              valueFrom:
                fieldRef:
                  fieldPath: metadata.annotations['batch.kubernetes.io/job-index-failure-count']
          # A part fails only if it produces no results.csv. An unexpected verdict is a valid result.
          # The merge Job has no access to Kubernetes, so a part that gives up leaves its reason on the volume.
          command: ["sh", "-c"]
          args:
            - |
              out=/results/$(sha256sum < /scenario/sweep.yaml | cut -c1-12)-of-$PARTS
              part=$out/part-$JOB_COMPLETION_INDEX
              failed=$out/failed-$JOB_COMPLETION_INDEX
              give_up() { echo "Part $JOB_COMPLETION_INDEX failed, because $1" | tee "$failed.new"; mv "$failed.new" "$failed"; exit 42; }
              mkdir -p "$out" && rm -f "$failed"
              [ "${FAILURES:-0}" -lt 4 ] || give_up "its pod failed four times. Check its memory limit."
              dotnet DynamoKv.Web.dll run /scenario/sweep.yaml --shard $((JOB_COMPLETION_INDEX + 1))/$PARTS --out "$part" --resume
              code=$?
              [ ! -e "$part/results.csv" ] || exit 0
              [ $code -ne 2 ] || give_up "the scenario could not be run. The log of its pod says why."
              exit 1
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
# Waits until every part has finished or given up. Then merges the results, or fails and names the parts.
apiVersion: batch/v1
kind: Job
metadata:
  name: dynamokv-merge
  labels:
    app.kubernetes.io/name: dynamokv
spec:
  backoffLimit: 4
  podFailurePolicy:
    rules:
      - { action: Ignore, onPodConditions: [{ type: DisruptionTarget, status: "True" }] }
      - { action: FailJob, onExitCodes: { operator: In, values: [42] } }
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
            - |
              out=/results/$(sha256sum < /scenario/sweep.yaml | cut -c1-12)-of-$PARTS
              rm -f /results/latest
              for index in $(seq 0 $((PARTS - 1))); do
                until [ -e "$out/part-$index/results.csv" ] || [ -e "$out/failed-$index" ]; do sleep 5; done
              done
              # The reasons are removed, so that they cannot fail the next sweep of this scenario.
              if cat "$out"/failed-* 2> /dev/null; then rm "$out"/failed-*; exit 42; fi
              dotnet DynamoKv.Web.dll merge "$out"/part-* --out "$out/all"
              test -e "$out/all/results.csv" && ln -s "$out/all" /results/latest && echo "The results are in $out/all."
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
