// Package backuptest destroys real clouds and restores them from their backups. Each machine is a node of the lab, with its
// own libvirtd, network and mounts, on which a test runs the commands of docs/how-to/backups.md.
package backuptest
