package query_test

import (
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/wire/gen/route53"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/internal/test/require"
)

func decodeXML(body string, in query.Decodable) error {
	tree, err := query.ParseXML([]byte(body), "R")
	if err != nil {
		return err
	}
	return query.Decode(tree, in)
}

const tagged = "<ResourceType>hostedzone</ResourceType><ResourceId>Z</ResourceId>"

func TestXMLAsPeopleWriteIt(t *testing.T) {
	var in route53.ChangeTagsForResourceRequest
	err := decodeXML("\uFEFF"+`<?xml version="1.0" encoding="UTF-8"?>
		<!-- a comment -->
		<n:R xmlns:n="https://route53.amazonaws.com/doc/2013-04-01/">`+tagged+`
			<AddTags>
				<Tag><Key> a&amp;<![CDATA[<b>]]></Key><Value/></Tag>
			</AddTags>
			<RemoveTagKeys><Key>1</Key> <Key>2</Key> <Key>3</Key></RemoveTagKeys>
		</n:R>`, &in)
	require.NoError(t, err)
	if tag := in.AddTags[0]; *tag.Key != " a&<b>" || *tag.Value != "" || strings.Join(in.RemoveTagKeys, "") != "123" {
		t.Errorf("got %q=%q and %q", *tag.Key, *tag.Value, in.RemoveTagKeys)
	}
}

func TestBadXML(t *testing.T) {
	for body, want := range map[string]string{
		"":                                     "must contain the parameter ResourceType",
		"text":                                 "one element",
		"<Other/>":                             "one element",
		"<R/><R/>":                             "one element",
		"<R>text</R>":                          "one element",
		"<R>" + tagged:                         "unexpected EOF",
		"<R>x" + tagged + "</R>":               "text beside elements",
		"<R>" + tagged + tagged + "</R>":       "not a list",
		"<R><Zzz/></R>":                        "Zzz is not recognized",
		"<R><AddTags>x</AddTags></R>":          "elements named Tag",
		"<R><AddTags><T/></AddTags></R>":       "AddTags.T is not recognized",
		"<R><ResourceId><a/></ResourceId></R>": "must be a string",
		"<R><ResourceId>&e;</ResourceId></R>":  "invalid character entity",
		"<R><ResourceId>&#1;</ResourceId></R>": "illegal character",

		"<R><AddTags><Tag/><Tag><K/></Tag></AddTags></R>": "AddTags.Tag.2.K is not recognized",
		`<!DOCTYPE R [<!ENTITY e "x">]><R/>`:              "type declarations",
		strings.Repeat("<R>", 1000):                       "levels of nesting",
		"<R>" + strings.Repeat("<a/>", 100_000) + "</R>":  "more than 30000 elements",
		"<R><" + strings.Repeat("a", 65) + "/></R>":       "is not recognized",
	} {
		if err := decodeXML(body, new(route53.ChangeTagsForResourceRequest)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%.60s: got %v, want %q", body, err, want)
		}
	}
}

func FuzzXML(f *testing.F) {
	f.Add("<R><Id>Z</Id><ChangeBatch><Changes><Change><Action>CREATE</Action></Change><Change/></Changes></ChangeBatch></R>")
	f.Fuzz(func(_ *testing.T, body string) { _ = decodeXML(body, new(route53.ChangeResourceRecordSetsRequest)) })
}
