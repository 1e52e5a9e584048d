package iam_test

import (
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/iam/policy"
	"github.com/micacloud/mica/internal/test/require"
)

// Identities in existing clouds have these policies attached. testdata/aws_managed.tsv has their ARNs, ids, descriptions
// and documents as they were released.
func TestAWSManagedPoliciesStayAsReleased(t *testing.T) {
	c := newCloud(t)
	golden, err := os.ReadFile("testdata/aws_managed.tsv")
	require.NoError(t, err)
	line := func(arn string) string {
		p := c.do("iam:GetPolicy", args{"PolicyArn": arn})
		document, _ := url.QueryUnescape(member(c.do("iam:GetPolicyVersion", args{"PolicyArn": arn, "VersionId": "v1"}), "Document"))
		if _, err := policy.Parse(policy.Identity, document); err != nil {
			t.Errorf("%s: %v", arn, err)
		}
		return strings.Join([]string{arn, member(p, "PolicyId"), member(p, "Description"), document}, "\t") + "\n"
	}
	if os.Getenv("MICA_UPDATE") != "" {
		var now []byte
		for released := range strings.Lines(string(golden)) {
			arn, _, _ := strings.Cut(released, "\t")
			now = append(now, line(arn)...)
		}
		for _, arn := range c.awsPolicies() {
			if !strings.Contains(string(golden), arn+"\t") {
				now = append(now, line(arn)...)
			}
		}
		golden = now
		require.NoError(t, os.WriteFile("testdata/aws_managed.tsv", golden, 0o644))
	}
	for want := range strings.Lines(string(golden)) {
		if arn, _, _ := strings.Cut(want, "\t"); line(arn) != want {
			t.Errorf("got  %swant %s", line(arn), want)
		}
	}
	for _, arn := range c.awsPolicies() {
		if got := line(arn); !strings.Contains(string(golden), got) {
			t.Errorf("testdata/aws_managed.tsv lacks this line, which MICA_UPDATE=1 adds:\n%s", got)
		}
	}
}
