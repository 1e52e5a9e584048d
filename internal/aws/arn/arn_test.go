package arn

import "testing"

func TestParse(t *testing.T) {
	for _, c := range []struct {
		text           string
		want           ARN
		kind, id, name string
	}{
		{"arn:aws:iam::111111111111:role/team/ci", ARN{"iam", "", "111111111111", "role/team/ci"}, "role", "team/ci", "ci"},
		{"arn:aws:logs:eu-central-1:1:log-group:/a/b:*", ARN{"logs", "eu-central-1", "1", "log-group:/a/b:*"}, "log-group", "/a/b:*", "b:*"},
		{"arn:aws:sns:eu-central-1:1:topic", ARN{"sns", "eu-central-1", "1", "topic"}, "", "topic", "topic"},
		{"arn:aws:s3:::bucket", ARN{"s3", "", "", "bucket"}, "", "bucket", "bucket"},
	} {
		got, ok := Parse(c.text)
		kind, id := got.Split()
		if !ok || got != c.want || got.String() != c.text || kind != c.kind || id != c.id || got.Name() != c.name {
			t.Errorf("%s: %#v, %v, type %q, id %q, name %q", c.text, got, ok, kind, id, got.Name())
		}
	}
	for _, text := range []string{"", "*", "i-1", "arn:aws:iam::1", "arn:aws:iam::1:", "arn:aws::::x", "arn:aws-cn:iam::1:root", "a:b:c:d"} {
		if got, ok := Parse(text); ok || got != (ARN{}) {
			t.Errorf("%q was read as %#v", text, got)
		}
	}
}
