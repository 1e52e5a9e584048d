# For each alert: a series, its values while the alert must stay quiet, and its values while it must fire exactly once.
# Values are in promtool's notation, and a plain number is constant. Alerts are checked after 180 steps, of 1m by default.
MicaTargetDown:
  series:
    - ['up{job="mica"}', 1, 0]
MicaNoLeader:
  series:
    - ['mica_log_leader{instance="s1"}', 1, 0]
    - ['mica_log_leader{instance="s2"}', 0, 0]
MicaServerNotReady:
  series:
    - ['mica_server_ready', 1, 0]
MicaServerDiskLow:
  series:
    - ['mica_server_disk_free_bytes', 11, 9]
    - ['mica_server_disk_bytes', 100, 100]
MicaInternalErrors:
  series:
    - ['mica_api_internal_errors_total', 3, 0x170 1x10]
MicaLoopFailing:
  series:
    - ['mica_loop_failures_total{loop="leases"}', 0x175 3x5, 0+1x180]
MicaCertificateExpiring:
  series:
    - ['mica_certificate_expiry_timestamp_seconds{certificate="tls-cert"}', 1900800, 1728000]
    - ['mica_certificate_lifetime_seconds{certificate="tls-cert"}', 31536000, 31536000]
    - ['mica_certificate_expiry_timestamp_seconds{certificate="six-days"}', 172800, 172800]
    - ['mica_certificate_lifetime_seconds{certificate="six-days"}', 518400, 518400]
MicaCriticalProblem:
  series:
    - ['mica_problems{severity="critical",kind="host-down"}', 0, 1]
    - ['mica_problems{severity="notice",kind="backups-off"}', 1, 1]
MicaJobFailed:
  series:
    - ['mica_job_last_failure_timestamp_seconds', 7000, 10000]
MicaHostDown:
  series:
    - ['mica_host_up{host="h1",instance="s1"}', 1x177 0x3, 0]
    - ['mica_host_up{host="h1",instance="s2"}', 1x177 0x3, 0]
MicaHostNotReady:
  series:
    - ['mica_host_up{host="h1"}', 1, 1]
    - ['mica_host_ready{host="h1"}', 1, 0]
    - ['mica_host_up{host="down"}', 0, 0]
    - ['mica_host_ready{host="down"}', 0, 0]
MicaHostMemoryPressure:
  series:
    - ['mica_host_up{host="h1"}', 1, 1]
    - ['mica_host_memory_pressure{host="h1"}', 0, 1]
MicaGuestImpaired:
  series:
    - ['aws_ec2_StatusCheckFailed_Instance{dimension_InstanceId="i-1"}', 0, 1]
MicaPoolLow:
  series:
    - ['mica_pool_free_bytes{host="h1",pool="fast"}', 11, 9]
    - ['mica_pool_bytes{host="h1",pool="fast"}', 100, 100]
    - ['mica_pool_free_bytes{pool="unmeasured"}', 0, 0]
    - ['mica_pool_bytes{pool="unmeasured"}', 0, 0]
MicaPoolUnavailable:
  series:
    - ['mica_pool_available{host="h1",pool="fast"}', 1, 0]
    - ['mica_host_up{host="h1"}', 1, 1]
    - ['mica_pool_available{host="down",pool="fast"}', 0, 0]
    - ['mica_host_up{host="down"}', 0, 0]
MicaVolumeImpaired:
  series:
    - ['mica_host_volumes_impaired{host="h1"}', 0, 2]
MicaDriveUnhealthy:
  series:
    - ['mica_host_drives{host="h1",health="failing"}', 0, 1]
    - ['mica_host_drives{host="h1",health="unknown"}', 1, 1]
MicaCephUnavailable:
  series:
    - ['mica_ceph_unavailable', 0, 1]
MicaCephUnhealthy:
  series:
    - ['mica_ceph_health{health="ok"}', 1, 0]
    - ['mica_ceph_health{health="warn"}', 0, 1]
MicaCephLow:
  series:
    - ['mica_ceph_used_bytes', 74, 76]
    - ['mica_ceph_bytes', 100, 100]
MicaBackupsOff:
  series:
    - ['mica_backup_interval_seconds', 86400, 0]
MicaBackupProblem:
  series:
    - ['mica_backup_problems', 0, 1]
MicaBackupTooOld:
  series:
    - ['mica_backup_last_complete_timestamp_seconds', 4000, 60]
    - ['mica_backup_interval_seconds', 3600, 3600]
MicaReplicaLate:
  series:
    - ['mica_replicas{state="late"}', 0, 1]
    - ['mica_replicas{state="pending"}', 1, 1]
MicaSingleCopy:
  step: 20m
  series:
    - ['mica_single_copy_items{machine="h1",kind="volume"}', 0x90 1x90, 1]
