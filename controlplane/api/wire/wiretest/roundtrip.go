package wiretest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/document"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/controlplane/client"
	"github.com/micacloud/mica/internal/test/require"
)

// Table has a constructor of an empty request and an empty response for each action.
type Table map[string]func() (query.Decodable, wire.Output)

// rounds is how many random samples each action gets.
const rounds = 8

// Requests has botocore serialize random parameters in each of the service's protocols, and checks that they decode to
// the same values.
func Requests(t *testing.T, service *wire.Service, table Table) {
	for _, p := range service.Protocols {
		t.Run(p.String(), func(t *testing.T) { requests(t, service, p, table) })
	}
}

func requests(t *testing.T, service *wire.Service, p protocol.Protocol, table Table) {
	b := Speaking(t, service, p, "1")
	for _, action := range slices.Sorted(maps.Keys(table)) {
		sample := table[action]
		for range rounds {
			want := b.Request(action)
			in, _ := sample()
			if err := Decode(service, p, action, want, in); err != nil {
				t.Fatalf("%s: %v\nfrom %s %s", action, err, want.URL, want.Body)
			}
			if d := cmp.Diff(read(t, want.Params), read(t, mustJSON(t, in))); d != "" {
				t.Fatalf("%s (-sent +decoded):\n%s", action, d)
			}
			if p == service.Protocols[0] && p != protocol.RESTXML {
				checkOwnRequest(t, service, action, in)
			}
		}
	}
}

// checkOwnRequest checks that Mica's own client sends what botocore has sent.
func checkOwnRequest(t *testing.T, service *wire.Service, action string, in query.Decodable) {
	r, body, err := client.Encode(service, action, in)
	if err != nil {
		t.Fatalf("%s: %v", action, err)
	}

	sent := Sample{Method: r.Method, URL: "http://mica" + r.URL.String(), Headers: map[string]string{}, Body: body}
	for name := range r.Header {
		sent.Headers[name] = r.Header.Get(name)
	}
	again := reflect.New(reflect.TypeOf(in).Elem()).Interface().(query.Decodable)
	if err := Decode(service, service.Protocols[0], action, sent, again); err != nil {
		t.Fatalf("%s from Mica's client: %v\nfrom %s %s", action, err, sent.URL, body)
	}
	if d := cmp.Diff(in, again); d != "" {
		t.Fatalf("%s (-botocore +Mica's client):\n%s", action, d)
	}
}

// Decode reads a request as the server does.
func Decode(service *wire.Service, p protocol.Protocol, action string, sent Sample, in query.Decodable) error {
	r, err := http.NewRequest(sent.Method, sent.URL, nil)
	if err != nil {
		return err
	}
	for name, value := range sent.Headers {
		r.Header.Set(name, value)
	}
	if spoken := service.Spoken(r); spoken != p {
		return fmt.Errorf("it is taken for %s", spoken)
	}
	request, err := service.Read(p, r, sent.Body)
	if err != nil {
		return err
	}
	if request.Action != action {
		return fmt.Errorf("the action is taken for %q", request.Action)
	}
	tree, err := request.Tree()
	if err != nil {
		return err
	}
	return query.Decode(tree, in)
}

// Answers encodes random answers in each of the service's protocols; botocore must read the
// same values.
func Answers(t *testing.T, service *wire.Service, table Table) {
	for _, p := range service.Protocols {
		t.Run(p.String(), func(t *testing.T) { answers(t, service, p, table) })
	}
}

func answers(t *testing.T, service *wire.Service, p protocol.Protocol, table Table) {
	b := Speaking(t, service, p, "1")
	r := rand.New(rand.NewPCG(1, 2))
	for _, action := range slices.Sorted(maps.Keys(table)) {
		if action == "GetBucketLocation" {
			continue // botocore's client reads it without the model
		}
		sample := table[action]
		for range rounds {
			_, out := sample()
			alphabet := letters
			if _, headed := out.(document.Headed); headed || p == protocol.RESTJSON || action == "GetBucketAcl" || action == "GetBucketLogging" {
				alphabet = []rune("abcXYZ019-_") // headers and attributes allow no other characters
			}
			fill(r, reflect.ValueOf(out).Elem(), 0, alphabet)
			head := http.Header{"X-Amzn-Requestid": {"an-id"}}
			status, body := service.Open(p, action, head, service.AppendAnswer(nil, p, action, "an-id", out))
			got := b.Parse(action, status, head, body)
			// With CBOR, botocore does not read the headers of a response that has no members.
			unread := p == protocol.CBOR && reflect.TypeOf(out).Elem().NumField() == 0
			if got.ID != "an-id" && !unread {
				t.Errorf("%s: request id %q", action, got.ID)
			}
			encoded, parsed := read(t, mustJSON(t, out)), read(t, got.Params)
			flattened := service.Signs == protocol.S3 || service.Signs == "sqs"
			if flattened {
				encoded, parsed = withoutEmpty(encoded), withoutEmpty(parsed)
			}
			if d := cmp.Diff(encoded, parsed); d != "" {
				t.Fatalf("%s (-encoded +read):\n%s", action, d)
			}

			_, own := sample()
			if p == service.Protocols[0] && p != protocol.RESTXML {
				var same []cmp.Option
				if flattened {
					same = append(same, cmpopts.EquateEmpty())
				}
				if err := client.Decode(service, action, head, body, own); err != nil || !cmp.Equal(out, own, same...) {
					t.Fatalf("%s: %v (-encoded +read by Mica's client):\n%s", action, err, cmp.Diff(out, own))
				}
			}
		}
	}
}

func mustJSON(t testing.TB, v any) []byte {
	t.Helper()
	b, err := json.Marshal(v)
	require.NoError(t, err)
	return b
}

// read decodes JSON for comparison. It drops nulls, and spells names like Go's fields ("arn" becomes Arn).
func read(t *testing.T, text []byte) any {
	t.Helper()
	d := json.NewDecoder(bytes.NewReader(text))
	d.UseNumber()
	var v any
	require.NoError(t, d.Decode(&v))
	return normal(v)
}

func normal(v any) any {
	switch v := v.(type) {
	case map[string]any:
		out := map[string]any{}
		for k, x := range v {
			if x != nil {
				out[strings.ToUpper(k[:1])+k[1:]] = normal(x)
			}
		}
		return out
	case []any:
		for i := range v {
			v[i] = normal(v[i])
		}
	}
	return v
}

var letters = []rune("abcXYZ019 -_.:/&<>\"'äé€😀\t\n\r")

// fill sets all settable values in v to random values.
func fill(r *rand.Rand, v reflect.Value, depth int, letters []rune) {
	switch v.Kind() {
	case reflect.Pointer:
		if r.IntN(10) < 3 || depth > 6 {
			return
		}
		v.Set(reflect.New(v.Type().Elem()))
		fill(r, v.Elem(), depth, letters)
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[time.Time]() {
			v.Set(reflect.ValueOf(time.UnixMilli(r.Int64N(4e12)).UTC()))
			return
		}
		for i := range v.NumField() {
			fill(r, v.Field(i), depth+1, letters)
		}
	case reflect.Slice:
		n := r.IntN(4)
		if depth > 8 { // filter expressions contain lists of themselves
			n = 0
		}
		if v.Type().Elem().Kind() == reflect.Uint8 {
			n++ // botocore does not distinguish an empty blob from a missing blob
		}
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			e := v.Index(i)
			if e.Kind() == reflect.Pointer {
				e.Set(reflect.New(e.Type().Elem()))
				e = e.Elem()
			}
			fill(r, e, depth+1, letters)
		}
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
		for i := range 1 + r.IntN(3) {
			e := reflect.New(v.Type().Elem()).Elem()
			if e.Kind() == reflect.Pointer {
				e.Set(reflect.New(e.Type().Elem()))
				fill(r, e.Elem(), depth+1, letters)
			} else {
				fill(r, e, depth+1, letters)
			}
			v.SetMapIndex(reflect.ValueOf(fmt.Sprint("key ", i)), e)
		}
	case reflect.String:
		s := make([]rune, r.IntN(20))
		for i := range s {
			s[i] = letters[r.IntN(len(letters))]
		}
		v.SetString(string(s))
	case reflect.Int64:
		v.SetInt(r.Int64() - r.Int64())
	case reflect.Float64:
		v.SetFloat(float64(2*r.IntN(1000)+1) / 8) // never whole, as Python writes 1 as 1.0
	case reflect.Bool:
		v.SetBool(r.IntN(2) == 0)
	case reflect.Uint8:
		v.SetUint(uint64(r.IntN(256)))
	default:
		panic("no value for " + v.Type().String())
	}
}

// withoutEmpty drops empty members. In S3 and SQS, an empty flattened list or payload looks like an absent one.
func withoutEmpty(v any) any {
	switch v := v.(type) {
	case map[string]any:
		maps.DeleteFunc(v, func(_ string, x any) bool {
			return slices.Contains([]string{"", "[]", "map[]"}, fmt.Sprint(withoutEmpty(x)))
		})
	case []any:
		for _, x := range v {
			withoutEmpty(x)
		}
	}
	return v
}
