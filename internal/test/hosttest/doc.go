// Package hosttest tests Mica's Debian package on a host with systemd, AppArmor and KVM. The host is a virtual machine.
// The package contains only tests, which belong to the group "host". DESIGN.md describes the steps and how to debug them.
package hosttest
