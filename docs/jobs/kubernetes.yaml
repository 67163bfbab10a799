# A batch as an indexed job of Kubernetes: each pod runs one of 16 parts of plan.sqlite. The volume is shared by all pods;
# put the plan there first, and merge there at the end. docs/docker.md builds the image from the Dockerfile.
apiVersion: batch/v1
kind: Job
metadata:
  name: netsplit
spec:
  completionMode: Indexed
  completions: 16
  parallelism: 16
  backoffLimit: 32
  podFailurePolicy:
    rules:
      # 75: another pod still holds the part. It is tried again, and does not count.
      - action: Ignore
        onExitCodes: {operator: In, values: [75]}
      # 2 has no rule: the input is wrong, or memory ran out in some runs. It counts towards backoffLimit.
      # A pod that was evicted goes on elsewhere.
      - action: Ignore
        onPodConditions: [{type: DisruptionTarget}]
  template:
    spec:
      restartPolicy: Never
      # Seconds from SIGTERM until the pod is killed. Set it to more than your longest run takes.
      terminationGracePeriodSeconds: 300
      containers:
        - name: part
          # Replace this with the name that the image has in your registry.
          image: netsplit
          workingDir: /results
          command:
            - sh
            - -c
            - |
              # Kubernetes sends TERM to this shell only. netsplit then finishes the runs in progress and stores them.
              trap 'trap "" TERM; kill -TERM $run; wait $run' TERM
              netsplit batch plan.sqlite --part "$JOB_COMPLETION_INDEX/16" -o "part-$JOB_COMPLETION_INDEX.sqlite" & run=$!
              wait $run; code=$?
              # 4 means that a run crashed. That is a result, so the part does not run again.
              [ $code = 4 ] || exit $code
          resources:
            limits: {cpu: "4", memory: 2Gi}
          volumeMounts: [{name: results, mountPath: /results}]
      volumes:
        - name: results
          persistentVolumeClaim: {claimName: netsplit-results}
