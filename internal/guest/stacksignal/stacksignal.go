// Package stacksignal has what servers and hosts must agree on, so that guests can signal their CloudFormation stacks.
// See ADR 234.
package stacksignal

import (
	"crypto/rand"
	"regexp"
	"strings"
)

const (
	// Origin begins the URL of a wait condition handle. Path and ACCOUNT/REGION/TOKEN follow.
	Origin = "http://169.254.169.254"
	// Path is also accepted by the servers. It cannot name a bucket, because of the underscore.
	Path = "/_waitcondition/"
	// HandleType is the resource type of handles.
	HandleType = "AWS::CloudFormation::WaitConditionHandle"
	// MaxBody limits a signal to a handle, in bytes.
	MaxBody = 4096
	// StackTag has the ID of an instance's stack. Users cannot set it.
	StackTag = "aws:cloudformation:stack-id"
)

// NewURL returns the URL for a new handle.
func NewURL(account, region string) string {
	return Origin + Path + account + "/" + region + "/" + rand.Text()
}

// Owner returns the account and the region in the path of a handle.
func Owner(path string) (account, region string) {
	account, rest, _ := strings.Cut(strings.TrimPrefix(path, Path), "/")
	region, _, _ = strings.Cut(rest, "/")
	return account, region
}

var token = regexp.MustCompile(Path + `(\d+/[\w-]+/)[A-Z2-7]+`)

// Redact returns a text without the tokens of handles.
func Redact(text string) string {
	if !strings.Contains(text, Path) {
		return text
	}
	return token.ReplaceAllString(text, Path+"${1}***")
}

// Host returns the name that Amazon's helper scripts connect to.
func Host(region string) string { return "cloudformation." + region + ".amazonaws.com" }
