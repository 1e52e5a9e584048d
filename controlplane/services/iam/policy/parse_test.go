package policy

import (
	"errors"
	"strings"
	"testing"
)

func TestMalformedDocuments(t *testing.T) {
	statement := func(s string) string { return "{\"Version\":\"2012-10-17\",\n\"Statement\":[{" + s + "}]}" }
	const ok = `"Effect":"Allow","Action":"ec2:*","Resource":"*"`
	for _, c := range []struct {
		kind           Kind
		document, want string
	}{
		{Identity, ``, "line 1, column 1: invalid JSON: unexpected end of document"},
		{Identity, `{"Statement":[`, "line 1, column 15: invalid JSON: unexpected end of document"},
		{Identity, "{\n  'a'}", "line 2, column 3: invalid JSON: "},
		{Identity, `[]`, "line 1, column 1: a policy must be an object, not a list"},
		{Identity, `{}`, `a policy requires the element "Statement"`},
		{Identity, statement(ok) + "x", "more text follows"},
		{Identity, `{"Version":"2012-10-18","Statement":[]}`, "line 1, column 12 (Version): the version must be"},
		{Identity, `{"Statement":[]}`, "(Statement): a policy requires at least one statement"},
		{Identity, statement(ok + `,"Effect":"Deny"`), `(Statement[0]): duplicate key "Effect"`},
		{Identity, statement(`"effect":"Allow"`), `a statement has no element "effect"; did you mean "Effect"?`},
		{Identity, statement(`"Efekt":"Allow"`), `a statement has no element "Efekt"; valid elements are Sid, Effect,`},
		{Identity, statement(`"Effect":"allow","Action":"*","Resource":"*"`), `(Statement[0].Effect): the effect must be "Allow" or "Deny"`},
		{Identity, statement(`"Effect":"Allow","Resource":"*"`), `a statement requires the element "Action" or "NotAction"`},
		{Identity, statement(`"Effect":"Allow","Action":"*"`), `a statement requires the element "Resource" or "NotResource"`},
		{Identity, statement(`"Effect":"Allow","Action":[],"Resource":"*"`), `(Statement[0].Action): the list must not be empty`},
		{Identity, statement(`"Effect":"Allow","Action":["ec2:*",7],"Resource":"*"`), `(Statement[0].Action[1]): expected a string, not a number`},
		{Identity, statement(`"Effect":"Allow","Action":"StopInstances","Resource":"*"`), `invalid action "StopInstances"`},
		{Identity, statement(`"Effect":"Allow","Action":"*:Stop","Resource":"*"`), `invalid service prefix "*"`},
		{Identity, statement(`"Effect":"Allow","Action":"*","NotAction":"ec2:*","Resource":"*"`), `cannot have both "Action" and "NotAction"`},
		{Identity, statement(`"Effect":"Allow","Action":"*","Resource":"i-123"`), `invalid resource "i-123"`},
		{Identity, statement(ok + `,"Principal":"*"`), `cannot specify a principal`},
		{Identity, statement(ok + `,"Sid":"a b"`), `(Statement[0].Sid): invalid Sid "a b": only`},
		{Identity, statement(ok + `,"Sid":"a"},{"Sid":"a",` + ok), `(Statement[1].Sid): duplicate Sid "a"`},
		{Identity, statement(ok + `,"Condition":{"StringEqual":{"a:b":"c"}}`), `unknown condition operator "StringEqual"`},
		{Identity, statement(ok + `,"Condition":{"NullIfExists":{"a:b":"true"}}`), `unknown condition operator "NullIfExists"`},
		{Identity, statement(ok + `,"Condition":{"StringEquals":{"SourceIp":"c"}}`), `invalid condition key "SourceIp"`},
		{Identity, statement(ok + `,"Condition":{"IpAddress":{"aws:SourceIp":"10.0.0.0/33"}}`), `(Statement[0].Condition.IpAddress.aws:SourceIp): "10.0.0.0/33" is not an IP address`},
		{Identity, statement(ok + `,"Condition":{"DateLessThan":{"aws:CurrentTime":"tomorrow"}}`), `"tomorrow" is not a time`},
		{Identity, statement(ok + `,"Condition":{"StringEquals":{"a:b":{"c":"d"}}}`), `expected a string, a number or a boolean, not an object`},
		{Resource, statement(ok), `a statement requires the element "Principal"`},
		{Resource, statement(ok + `,"Principal":{"AWS":"arn:aws:iam::111111111111:user/*"}`), `without wildcards`},
		{Resource, statement(ok + `,"NotPrincipal":{"AWS":"111111111111"}`), `"NotPrincipal" is allowed only in Deny statements of resource-based policies`},
		{Trust, statement(`"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"ec2:*"`), `only sts actions`},
		{Trust, statement(`"Effect":"Allow","Principal":{"Service":"ec2.amazonaws.com"},"Action":"sts:AssumeRole","Resource":"*"`), `cannot have the element "Resource"`},
		{Identity, strings.Repeat("[", 1000) + strings.Repeat("]", 1000), "nested too deep"},
		{Identity, strings.Repeat(" ", MaxBytes+1), "longer than 131072 bytes"},
	} {
		_, err := Parse(c.kind, c.document)
		if _, ok := errors.AsType[*SyntaxError](err); !ok || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%.100s: %v, want %s", c.document, err, c.want)
		}
	}
}

// Documents are accepted in the forms in which people save them.
func TestDocumentsAsTheyAreSaved(t *testing.T) {
	for _, document := range []string{
		"\ufeff{\"Version\":\"2012-10-17\",\r\n\"Statement\":[{\"Sid\":\"\",\"Effect\":\"Allow\",\"Action\":\"*\",\"Resource\":\"*\"},{\"Sid\":\"\",\"Effect\":\"Allow\",\"Action\":\"*\",\"Resource\":\"*\"}]}\r\n\r\n",
		`{"Id":"x","Statement":{"Effect":"Allow","Action":["*"],"Resource":["*"],"Condition":{}}}`,
		"\n\t " + `{"Statement":{"Effect":"Allow","Action":"*","Resource":"*","Condition":{"Bool":{"aws:SecureTransport":true},"NumericEquals":{"s3:max-keys":10}}}}`,
	} {
		if _, err := Parse(Identity, document); err != nil {
			t.Errorf("%s: %v", document, err)
		}
	}
	if n := Size("\ufeff{ \"a\":\r\n\t\"ä b\" }"); n != 10 {
		t.Errorf("a document has %d characters, want 10", n)
	}
}

func FuzzParse(f *testing.F) {
	f.Add(`{"Version":"2012-10-17","Statement":[{"Sid":"a","Effect":"Allow","Action":["ec2:*"],"Resource":"arn:aws:ec2:*:*:instance/${aws:username, 'x'}","Condition":{"ForAnyValue:StringLikeIfExists":{"aws:TagKeys":["a*"]}}}]}`)
	f.Add(`{"Statement":{"Effect":"Deny","NotPrincipal":{"AWS":["111111111111"]},"NotAction":"*","NotResource":"*"}}`)
	f.Fuzz(func(t *testing.T, document string) {
		for _, kind := range []Kind{Identity, Resource, Trust} {
			p, err := Parse(kind, document)
			if err != nil {
				if _, ok := errors.AsType[*SyntaxError](err); !ok {
					t.Fatalf("%v is no SyntaxError", err)
				}
				continue
			}
			a := Attached{"p", p}
			Decide(&Request{Principal: amy, Action: "ec2:StopInstances", Resource: instance, Context: Context{}}, &Policies{Identity: []Attached{a}, Boundary: &a, Session: []Attached{a}, Resource: &a})
		}
	})
}
