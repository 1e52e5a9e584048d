// Package arn builds and parses Amazon Resource Names. Mica has one partition, "aws".
package arn

import "strings"

// ARN is arn:aws:Service:Region:Account:Resource. Region and Account are empty where a service omits them.
type ARN struct {
	Service, Region, Account string
	// Resource is the rest, such as "instance/i-1" or "log-group:web:*".
	Resource string
}

const prefix = "arn:aws:"

// Of returns the text of an ARN.
func Of(service, region, account, resource string) string {
	return prefix + service + ":" + region + ":" + account + ":" + resource
}

// IAM returns the text of an ARN of IAM, which has no region.
func IAM(account, resource string) string { return Of("iam", "", account, resource) }

// Root returns the ARN that names an account in policies.
func Root(account string) string { return IAM(account, "root") }

// Is reports whether text is meant as an ARN, where a parameter takes either an ARN or a name. It may still be malformed.
func Is(text string) bool { return strings.HasPrefix(text, "arn:") }

// Parse splits an ARN. It fails for other partitions, and if the service or the resource is empty.
func Parse(text string) (a ARN, ok bool) {
	rest, ok := strings.CutPrefix(text, prefix)
	a.Service, rest, _ = strings.Cut(rest, ":")
	a.Region, rest, _ = strings.Cut(rest, ":")
	a.Account, a.Resource, _ = strings.Cut(rest, ":")
	if !ok || a.Service == "" || a.Resource == "" {
		return ARN{}, false
	}
	return a, true
}

// String returns the text that Parse reads.
func (a ARN) String() string { return Of(a.Service, a.Region, a.Account, a.Resource) }

// Split returns the resource's type and what follows the first slash or colon: "role" and "path/name" for role/path/name.
// A resource without a separator, such as a topic, has only an id.
func (a ARN) Split() (resourceType, id string) {
	if i := strings.IndexAny(a.Resource, "/:"); i >= 0 {
		return a.Resource[:i], a.Resource[i+1:]
	}
	return "", a.Resource
}

// Name returns what follows the resource's last slash: an IAM name without its path.
func (a ARN) Name() string { return a.Resource[strings.LastIndexByte(a.Resource, '/')+1:] }
