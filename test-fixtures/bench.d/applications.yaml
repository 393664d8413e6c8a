# The applications of `bench failover`. Each has a pod on the node VICTIM, and a client on each node asks once a second.
apiVersion: apps/v1
kind: Deployment
metadata: {name: one}
spec:
  selector: {matchLabels: {app: one}}
  template:
    metadata: {labels: {app: one}}
    spec:
      terminationGracePeriodSeconds: 1
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [VICTIM]}]}}
      containers:
        - name: server
          image: busybox:1
          command: [httpd, -f, -p, '8080', -h, /etc]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2, timeoutSeconds: 5}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: two}
spec:
  replicas: 2
  selector: {matchLabels: {app: two}}
  template:
    metadata: {labels: {app: two}}
    spec:
      terminationGracePeriodSeconds: 1
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: two}}}
      affinity:
        nodeAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [VICTIM]}]}}
      containers:
        - name: server
          image: busybox:1
          command: [httpd, -f, -p, '8080', -h, /etc]
          readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 2, timeoutSeconds: 5}
---
{apiVersion: v1, kind: Service, metadata: {name: one}, spec: {selector: {app: one}, ports: [{port: 80, targetPort: 8080}]}}
---
{apiVersion: v1, kind: Service, metadata: {name: two}, spec: {selector: {app: two}, ports: [{port: 80, targetPort: 8080}]}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: client}
spec:
  selector: {matchLabels: {app: client}}
  template:
    metadata: {labels: {app: client}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: client
          image: busybox:1
          command:
            - sh
            - -c
            - |
              ask() {
                while sleep 1; do
                  if timeout 3 $2 >/dev/null 2>&1; then echo "$1 answered $(date +%s)"; else echo "$1 failed $(date +%s)"; fi
                done
              }
              ask name 'nslookup -type=a kubernetes.default.svc.cluster.local' &
              ask two 'wget -qO- http://two/hostname' &
              ask one 'wget -qO- http://one/hostname'
