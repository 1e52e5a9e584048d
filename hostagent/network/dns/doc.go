// Package dns is the resolver that each VPC has at its base address plus two and at 169.254.169.253. It answers forward
// and reverse queries for the private names of the VPC's interfaces, and queries for the VPC's Route 53 hosted zones.
// It forwards other queries to the host's resolvers. Each VPC has its own names and its own cache, so no information
// leaks between VPCs.
package dns
