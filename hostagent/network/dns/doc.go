// Package dns is the DNS resolver of each VPC. Guests reach it at the start of the VPC's address range plus two (such
// as 10.0.0.2) and at 169.254.169.253. It answers forward and reverse queries for the private names of the VPC's
// interfaces, and queries for the VPC's Route 53 hosted zones. It forwards other queries to the host's resolvers. Each
// VPC has its own names and its own cache, so no information leaks between VPCs.
package dns
