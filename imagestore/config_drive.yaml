#cloud-config
# Without these two settings, nuageinit creates the user freebsd, who can log in by SSH with the password freebsd.
users: []
ssh_pwauth: false
write_files:
  # rc.local runs after DHCP and before sshd. fetch cannot send the PUT that IMDSv2 needs.
  - path: /etc/rc.local
    content: |
      (
        umask 077
        metadata() {
          printf '%s /latest/%s HTTP/1.0\r\n%s\r\n\r\n' "$@" | nc -w 10 169.254.169.254 80 | tr -d '\r' |
            awk 'NR == 1 { ok = $2 == 200 } ok && body { print } !NF { body = 1 }'
        }
        for try in 1 2 3 4 5; do
          token=$(metadata PUT api/token 'X-aws-ec2-metadata-token-ttl-seconds: 300')
          [ -z "$token" ] || break
          sleep 2
        done
        key=$(metadata GET meta-data/public-keys/0/openssh-key "X-aws-ec2-metadata-token: $token")
        [ -n "$key" ] || exit 0
        mkdir -p /root/.ssh
        printf '%s\n' "$key" >> /root/.ssh/authorized_keys
        echo 'PermitRootLogin prohibit-password' >> /etc/ssh/sshd_config
        rm /etc/rc.local
      )
