package query_test

import (
	"strings"
	"testing"

	"github.com/fxamacker/cbor/v2"

	"github.com/micacloud/mica/controlplane/api/wire/gen/ssm"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/internal/test/require"
)

// Documents are parsed as strictly as forms. Each error names the location of the mistake.
func TestDocuments(t *testing.T) {
	for text, says := range map[string]string{
		`{"Name":"n","Value":"v"}`:                            "",
		`{"Name":"n","Value":"v","Tags":null}`:                "", // left out
		`{"Name":"n","Value":"v","Tags":[]}`:                  "",
		` `:                                                   "must contain the parameter Name",
		`{"Name":"n"}`:                                        "must contain the parameter Value",
		`{"Name":"n","Value":5}`:                              "The parameter Value must be a string, not a number.",
		`{"Name":"n","Value":{}}`:                             "must be a string, not a structure",
		`{"Name":"n","Value":"v","Overwrite":"true"}`:         "must be true or false, not a string",
		`{"Name":"n","Value":"v","Type":""}`:                  "Expecting one of String, StringList, SecureString.",
		`{"Name":"","Value":"v"}`:                             "Expecting 1 to 2048 characters.",
		`{"Name":"n","Value":"v","Colour":"red"}`:             "The parameter Colour is not recognized.",
		`{"Name":"n","Value":"v","Tags":[{"Key":"k","V":1}]}`: "The parameter Tags.1.V is not recognized.",
		`{"Name":"n","Value":"v","Tags":[{"Key":"k"}]}`:       "must contain the parameter Tags.1.Value",
		`{"Name":"n","Value":"v","Tags":[null]}`:              "null in a list",
		`{"Name":"n","Value":"v","Tags":{"Key":"k"}}`:         "The parameter Tags must be a list, not a structure.",
		`{"Name":"n","Name":"m","Value":"v"}`:                 `"Name" is specified more than once`,
		`{"Name":"n","Value":"v"} {}`:                         "after top-level value",
		`["Name"]`:                                            "must be an object",
		`null`:                                                "must be an object",
		`{"Name":`:                                            "SerializationException",
		"{\"Name\":\"\xff\"}":                                 "not valid UTF-8",
		strings.Repeat(`{"Name":`, 1000) + "0" + strings.Repeat("}", 1000): "levels of nesting",
	} {
		tree, err := query.ParseJSON([]byte(text))
		if err == nil {
			err = query.Decode(tree, new(ssm.PutParameterRequest))
		}
		if (says == "" && err != nil) || (says != "" && (err == nil || !strings.Contains(err.Error(), says))) {
			t.Errorf("%.100s: %v, want %q", text, err, says)
		}
	}
}

func TestCBOR(t *testing.T) {
	for says, v := range map[string]any{
		"":                               map[string]any{"Name": "n", "Value": "v", "Overwrite": true, "KeyId": nil},
		"must be a string, not a number": map[string]any{"Name": 1.5, "Value": "v"},
		"must be a string, not bytes":    map[string]any{"Name": []byte("n"), "Value": "v"},
		"is not a valid member name":     map[any]any{1: "n"},
		"it must be a map":               []string{"Name"},
		"Colour is not recognized":       map[string]any{"Name": "n", "Value": "v", "Colour": 1},
	} {
		text, err := cbor.Marshal(v)
		require.NoError(t, err)
		tree, err := query.ParseCBOR(text)
		if err == nil {
			err = query.Decode(tree, new(ssm.PutParameterRequest))
		}
		if (says == "" && err != nil) || (says != "" && (err == nil || !strings.Contains(err.Error(), says))) {
			t.Errorf("%v: %v, want %q", v, err, says)
		}
	}
	if _, err := query.ParseCBOR([]byte{0xbf, 0x61}); err == nil {
		t.Error("a document that breaks off was read")
	}
}
