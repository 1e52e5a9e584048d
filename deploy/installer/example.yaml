# Save a copy of this file beside it as mica-install.yaml. The installer asks on the screen for whatever the file leaves out.
hostname: h1

# One disk, or two for a mirror. The installer's first screen lists the serial numbers.
disks: [{serial: S4EW123}, {serial: S4EW456}]
# This confirms that everything on those disks is erased.
erase: true

network:
  mac: "52:54:00:12:34:56"
  address: 10.0.0.2/24
  gateway: 10.0.0.1
  dns: [10.0.0.1]

# The installer needs a key or a password for root.
# ssh-keys: ["ssh-ed25519 AAAA..."]
