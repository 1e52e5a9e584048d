// Package imds is EC2's instance metadata service (IMDSv1 and IMDSv2) for the guests of a host. It listens on
// 169.254.169.254:80 inside each VPC's network namespace. A caller is therefore identified by its VPC and source
// address, even if VPCs overlap. The network's anti-spoofing rules ensure that a guest can use only its own addresses.
//
// DESIGN.md explains the hop limit, the tokens and the metadata tree.
package imds
