# Alert rules for one Mica cloud. Scrape all of its servers and agents in a job named mica.
# Each expression ends in a comparison with its threshold. See docs/how-to/monitoring.md.
groups:
  - name: mica-servers
    rules:
      - alert: MicaTargetDown
        expr: up{job="mica"} == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot scrape {{ $labels.instance }}.
          description: Run `systemctl status mica` on that machine.

      - alert: MicaNoLeader
        expr: sum(mica_log_leader) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: The cluster has no leader, so the API does not work.
          description: Run `mica cluster status`.

      - alert: MicaServerNotReady
        expr: mica_server_ready == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: The server {{ $labels.instance }} is not in step with a leader.
          description: Run `mica cluster status` on that server.

      - alert: MicaServerDiskLow
        expr: mica_server_disk_free_bytes / mica_server_disk_bytes < 0.1
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: The server {{ $labels.instance }} has only {{ $value | humanizePercentage }} of its disk free.
          description: Free space in its data directory. A server with a full disk refuses changes.

      - alert: MicaInternalErrors
        expr: increase(mica_api_internal_errors_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: API requests on {{ $labels.instance }} have failed with InternalError.
          description: Read that server's log.

      - alert: MicaLoopFailing
        expr: sum by (loop) (increase(mica_loop_failures_total[10m])) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: The loop {{ $labels.loop }} keeps failing.
          description: Search the leader's log for `reconcile failed`.

      - alert: MicaCertificateExpiring
        expr: mica_certificate_expiry_timestamp_seconds - time() - clamp_max(mica_certificate_lifetime_seconds / 4, 21 * 86400) < 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: The certificate {{ $labels.certificate }} of {{ $labels.instance }} expires soon, or is missing.
          description: Run `mica doctor` on that server. For the certificate ca, run `mica cluster authority replace`.

      - alert: MicaCriticalProblem
        expr: max by (kind) (mica_problems{severity="critical"}) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: Mica has a critical problem of the kind {{ $labels.kind }}.
          description: Run `mica status`.

      - alert: MicaJobFailed
        expr: time() - max(mica_job_last_failure_timestamp_seconds) < 3600
        labels: {severity: warning}
        annotations:
          summary: A job has failed in the last hour.
          description: Run `mica job list`.

  - name: mica-hosts
    rules:
      - alert: MicaHostDown
        expr: max by (host) (mica_host_up) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The host {{ $labels.host }} is down.
          description: Run `mica host show {{ $labels.host }}`.

      - alert: MicaHostNotReady
        expr: max by (host) (mica_host_up * (1 - mica_host_ready)) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The host {{ $labels.host }} cannot start guests.
          description: Run `mica doctor` on that host.

      - alert: MicaHostMemoryPressure
        expr: max by (host) (mica_host_up * mica_host_memory_pressure) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The host {{ $labels.host }} is short of memory.
          description: Migrate or stop some of its instances.

      - alert: MicaGuestImpaired
        expr: aws_ec2_StatusCheckFailed_Instance > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The instance {{ $labels.dimension_InstanceId }} fails its status check.
          description: Run `mica explain instance {{ $labels.dimension_InstanceId }}`.

  - name: mica-storage
    rules:
      - alert: MicaPoolLow
        expr: max by (host, pool) (mica_pool_free_bytes / mica_pool_bytes) < 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The pool {{ $labels.pool }} of {{ $labels.host }} has only {{ $value | humanizePercentage }} free.
          description: Add space, or move volumes away. Guests pause when their pool is full.

      - alert: MicaPoolUnavailable
        expr: max by (host, pool) ((1 - mica_pool_available) * ignoring (pool) group_left mica_host_up) == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: The pool {{ $labels.pool }} of {{ $labels.host }} is not mounted or not writable.
          description: Run `mica storage list`.

      - alert: MicaVolumeImpaired
        expr: max by (host) (mica_host_volumes_impaired) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: The host {{ $labels.host }} has impaired volumes.
          description: Run `aws ec2 describe-volume-status`, and `mica doctor` on that host.

      - alert: MicaDriveUnhealthy
        expr: max by (host, health) (mica_host_drives{health=~"warning|failing"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: A drive of {{ $labels.host }} has the SMART health {{ $labels.health }}.
          description: Run `mica storage list`, and replace the drive.

      - alert: MicaCephUnavailable
        expr: max(mica_ceph_unavailable) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Ceph cannot serve some or all of its data.
          description: Run `mica storage ceph status`.

      - alert: MicaCephUnhealthy
        expr: max(mica_ceph_health{health!="ok"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Ceph is not healthy.
          description: Run `mica storage ceph status`.

      - alert: MicaCephLow
        expr: max(mica_ceph_used_bytes / clamp_min(mica_ceph_bytes, 1)) > 0.75
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: Ceph is {{ $value | humanizePercentage }} full.
          description: Add disks with `mica storage ceph add`.

  - name: mica-backups
    rules:
      - alert: MicaBackupsOff
        expr: max(mica_backup_interval_seconds) == 0
        for: 1h
        labels: {severity: info}
        annotations:
          summary: Backups are off.
          description: Run `mica backup on`.

      - alert: MicaBackupProblem
        expr: max(mica_backup_problems) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: A backup is late, failed, damaged or unverified.
          description: Run `mica backup list`.

      - alert: MicaBackupTooOld
        expr: (time() - max(mica_backup_last_complete_timestamp_seconds > 0)) / max(mica_backup_interval_seconds > 0) > 2
        for: 15m
        labels: {severity: critical}
        annotations:
          summary: The newest complete backup is more than two intervals old.
          description: Run `mica backup list`.

      - alert: MicaReplicaLate
        expr: max(mica_replicas{state="late"}) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: Replicas are late.
          description: Run `mica replication status`.

      - alert: MicaSingleCopy
        expr: max by (machine) (mica_single_copy_items) > 0
        for: 2d
        labels: {severity: info}
        annotations:
          summary: For two days, {{ $labels.machine }} has had data without another copy.
          description: Run `mica status`. Turn on backups, replication or peer copies.
