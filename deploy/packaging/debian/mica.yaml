# Settings for mica up. Each flag in `mica up --help` can be set here, without the leading dashes.
# `mica init` asks for the common settings and writes them here.
# After a change, run: systemctl restart mica
data-dir: /var/lib/mica
run-dir: /run/mica

# Choose the regions and zones before the first start. You can add more later, but do not rename any that are in use.
# region: [eu-central-1]
# zones: [a]

# To reach the API from other machines, listen on all addresses and list the names that clients use.
# listen: 0.0.0.0:8443
# server-name: [cloud.example.org]

# To use your own certificate, name its files. Mica reloads them when they change.
# tls-cert: /etc/ssl/cloud/fullchain.pem
# tls-key: /etc/ssl/cloud/privkey.pem

# Behind a reverse proxy, set its URL and the address from which it connects.
# public-url: https://cloud.example.org
# trusted-proxy: [127.0.0.1]

# Choose the network for public addresses before the first start. Set public-pool-on-lan if it is part of this host's LAN.
# public-pool: 198.19.0.0/16
# public-pool-on-lan: false
