package query

import (
	"cmp"
	"encoding/base64"
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// Decodable is a generated request structure. DecodeQuery fills it from n and
// reports what is wrong to d.
type Decodable interface {
	DecodeQuery(d *Decoder, n *Node)
}

// Decoder carries the first error found while a tree is decoded.
type Decoder struct {
	err   error
	found int // values and lists read so far

	sensitive func(name string) bool
}

// Decode fills v from the tree. Everything in the tree must be claimed by v.
func Decode(n *Node, v Decodable) error { return DecodeSensitive(n, v, nil) }

// DecodeSensitive is like Decode, but its errors do not quote a value at or below a member whose name is sensitive.
func DecodeSensitive(n *Node, v Decodable, sensitive func(name string) bool) error {
	d := Decoder{sensitive: sensitive}
	v.DecodeQuery(&d, n)
	return d.err
}

func (d *Decoder) fail(err error) {
	if d.err == nil {
		d.err = err
	}
}

// Unknown reports a part that the structure does not have.
func (d *Decoder) Unknown(n *Node) {
	if d.err != nil {
		return
	}
	// Descend to the first leaf, whose path is the name that the client sent.
	for n.Kind == Form && !n.HasValue && len(n.kids) > 0 {
		n = n.kids[0]
	}
	d.fail(unknown(n.Path()))
}

// Refuse reports a member that Mica does not implement, unless all of its values are empty or among zeros.
func (d *Decoder) Refuse(n *Node, zeros ...string) {
	if !n.hasOnly(zeros) {
		d.fail(apierr.New("Unsupported", "The parameter %s is not supported. Remove it from the request.", n.Path()))
	}
}

// Default reports a member that Mica does not implement, unless all of its values are empty or among defaults.
func (d *Decoder) Default(n *Node, defaults ...string) {
	if !n.hasOnly(defaults) {
		d.fail(apierr.New("Unsupported", "The parameter %s is supported only with the value %s.", n.Path(), strings.Join(defaults, " or ")))
	}
}

// Struct checks that n can be a structure: it has parts and no value.
func (d *Decoder) Struct(n *Node) {
	if n.Kind == Element && isSpace(n.Value) {
		return
	}
	if n.Kind != Form {
		d.is(n, Map)
		return
	}
	if n.Value != "" && n.parent != nil {
		d.fail(apierr.New("InvalidQueryParameter", "The parameter %s is a structure; specify its members.", n.Path()))
	}
}

// Given fills v from n and reports whether any member was set. A structure with only empty parameters counts as
// omitted.
func (d *Decoder) Given(v Decodable, n *Node) bool {
	before := d.found
	v.DecodeQuery(d, n)
	return d.found > before || n.Kind != Form
}

// is reports whether a value can be read as one of a kind. In a form every value can.
func (d *Decoder) is(n *Node, want Kind) bool {
	if n.Kind == Form || n.Kind == want {
		return true
	}
	d.fail(apierr.New("SerializationException", "The parameter %s must be %s, not %s.", n.Path(), want, n.Kind))
	return false
}

// Require reports a required member that was not sent. The members of an omitted structure are not required.
func (d *Decoder) Require(given bool, n *Node, name string) {
	if given || d.err != nil || (n.parent != nil && n.blank()) {
		return
	}
	if n.parent != nil {
		name = n.Path() + "." + name
	}
	d.fail(apierr.New(violation(n, "MissingParameter"), "The request must contain the parameter %s", name))
}

// violation returns the code for a node that violates the model. S3 has one code for all mistakes in XML, and another for
// those in headers.
func violation(n *Node, code string) string {
	if n.Kind == Element {
		return "SerializationException"
	}
	return code
}

// text returns what was sent for a scalar. Some clients number it, as if it were the only
// item of a list.
func (d *Decoder) text(n *Node, kind Kind) (string, bool) {
	if n.Kind == Element && len(n.kids) == 0 {
		return n.Value, true
	}
	if n.Kind != Form {
		return n.Value, d.is(n, kind)
	}
	if !n.HasValue && len(n.kids) == 1 && n.kids[0].numbered() {
		n = n.kids[0]
	}
	if len(n.kids) > 0 {
		d.Unknown(n.kids[0])
		return "", false
	}
	return n.Value, n.HasValue
}

// value returns the value of a scalar. An empty value counts as omitted, because clients send unset options that way.
func (d *Decoder) value(n *Node, kind Kind) (string, bool) {
	s, ok := d.text(n, kind)
	if !ok || (s == "" && n.Kind == Form) {
		return "", false
	}
	d.found++
	return s, true
}

func (d *Decoder) invalid(n *Node, want string) {
	if d.err != nil {
		return
	}
	code := violation(n, "InvalidParameterValue")
	for at := n; at != nil && d.sensitive != nil; at = at.parent {
		if d.sensitive(at.Name) {
			d.fail(apierr.New(code, "The value of parameter %s is invalid. %s", n.Path(), want))
			return
		}
	}
	d.fail(apierr.New(code, "Value (%s) for parameter %s is invalid. %s", apierr.Clip(n.Value), n.Path(), want))
}

// String reads a string, and returns nil if it is empty. It must be valid UTF-8 that an XML response can contain.
func (d *Decoder) String(n *Node) *string {
	s, ok := d.value(n, Text)
	if !ok {
		return nil
	}
	return d.checked(n, s)
}

// Text reads a string that may be empty, such as a tag's value or a description that is being cleared.
func (d *Decoder) Text(n *Node) *string {
	s, ok := d.text(n, Text)
	if !ok {
		return nil
	}
	d.found++
	return d.checked(n, s)
}

func (d *Decoder) checked(n *Node, s string) *string {
	if n.Kind != Form {
		return &s // a JSON or CBOR response can contain any string that a request can
	}
	for i := 0; i < len(s); {
		r, size := utf8.DecodeRuneInString(s[i:])
		if (r == utf8.RuneError && size == 1) || (r < ' ' && r != '\t' && r != '\n' && r != '\r') || r == 0xFFFE || r == 0xFFFF {
			d.fail(apierr.New("InvalidParameterValue", "The value of parameter %s contains an invalid character at byte offset %d.", n.Path(), i))
			return nil
		}
		i += size
	}
	return &s
}

// Enum reads a string that must be one of allowed. The refused values are those that AWS has and Mica does not.
func (d *Decoder) Enum(n *Node, allowed []string, refused ...string) *string {
	s := d.String(n)
	if s == nil {
		return nil
	}
	for _, a := range allowed {
		if a == *s {
			return s
		}
	}
	if slices.Contains(refused, *s) {
		d.fail(apierr.New("Unsupported", "The value %s of parameter %s is not supported.", *s, n.Path()))
		return nil
	}
	if n.Name == "Attribute" {
		d.fail(apierr.New("InvalidParameterValue", "Value (%s) for parameter attribute is invalid. Unknown attribute.", apierr.Clip(*s)))
		return nil
	}
	if n.Kind != Form {
		d.invalid(n, "Expecting one of "+strings.Join(allowed, ", ")+".")
		return nil
	}
	d.invalid(n, "It is not one of the values that AWS defines for this parameter.")
	return nil
}

// Int reads an integer of at most bits bits.
func (d *Decoder) Int(n *Node, bits int) *int64 {
	s, ok := d.value(n, Number)
	if !ok {
		return nil
	}
	i, err := strconv.ParseInt(s, 10, bits)
	if err != nil {
		d.invalid(n, "Expecting an integer.")
		return nil
	}
	return &i
}

// Float reads a finite number.
func (d *Decoder) Float(n *Node) *float64 {
	s, ok := d.value(n, Number)
	if !ok {
		return nil
	}
	f, err := strconv.ParseFloat(s, 64)
	if err != nil || math.IsInf(f, 0) || math.IsNaN(f) {
		d.invalid(n, "Expecting a number.")
		return nil
	}
	return &f
}

// Bool reads true or false; any case, as some clients write True.
func (d *Decoder) Bool(n *Node) *bool {
	s, ok := d.value(n, Bool)
	if !ok {
		return nil
	}
	switch s {
	case "true", "True", "TRUE", "1":
		return new(true)
	case "false", "False", "FALSE", "0":
		return new(false)
	}
	d.invalid(n, "Expecting true or false.")
	return nil
}

// Time reads an ISO 8601 time or seconds since 1970.
func (d *Decoder) Time(n *Node) *time.Time {
	if n.Kind == Number {
		return d.seconds(n)
	}
	s, ok := d.value(n, Text)
	if !ok {
		return nil
	}
	for _, layout := range []string{time.RFC3339Nano, "2006-01-02T15:04:05", "2006-01-02"} {
		if t, err := time.Parse(layout, s); err == nil {
			return new(t.UTC())
		}
	}
	if sec, err := strconv.ParseInt(s, 10, 40); err == nil {
		return new(time.Unix(sec, 0).UTC())
	}
	d.invalid(n, "Expecting a time such as 2006-01-02T15:04:05Z.")
	return nil
}

// seconds reads a time of a document, to the millisecond.
func (d *Decoder) seconds(n *Node) *time.Time {
	f, err := strconv.ParseFloat(n.Value, 64)
	if err != nil || math.Abs(f) > 1<<38 { // the year 10,000
		d.invalid(n, "Expecting a time in seconds since 1970.")
		return nil
	}
	return new(time.UnixMilli(int64(math.Round(f * 1000))).UTC())
}

// Blob reads base64, nil if it is empty.
func (d *Decoder) Blob(n *Node) []byte {
	s, ok := d.value(n, Text)
	if !ok {
		return nil
	}
	return d.bytes(n, s)
}

// Bytes reads base64 that may be empty, such as user data that is being cleared.
func (d *Decoder) Bytes(n *Node) []byte {
	if n.Kind == Bytes {
		return []byte(n.Value)
	}
	s, ok := d.text(n, Text)
	if !ok {
		return nil
	}
	d.found++
	return d.bytes(n, s)
}

func (d *Decoder) bytes(n *Node, s string) []byte {
	b, err := base64.StdEncoding.DecodeString(s)
	if err != nil {
		d.fail(apierr.New("InvalidParameterValue", "The value of parameter %s is not valid base64.", n.Path()))
		return nil
	}
	return b
}

// InRange checks an integer against the model's bounds.
func (d *Decoder) InRange(n *Node, v *int64, least, most int64) {
	if v != nil && (*v < least || *v > most) {
		d.invalid(n, "Expecting a value from "+strconv.FormatInt(least, 10)+" to "+strconv.FormatInt(most, 10)+".")
	}
}

// Length checks a string's length in characters against the model's bounds.
func (d *Decoder) Length(n *Node, v *string, least, most int) {
	if v == nil {
		return
	}
	if l := utf8.RuneCountInString(*v); l < least || l > most {
		d.invalid(n, "Expecting "+strconv.Itoa(least)+" to "+strconv.Itoa(most)+" characters.")
	}
}

// Count checks a list's length against the model's bounds, unless it was left out.
func (d *Decoder) Count(n *Node, have, least, most int) {
	if have == 0 && n.blank() {
		return
	}
	if have < least || have > most {
		d.fail(apierr.New("InvalidParameterValue", "The parameter %s has %d items. Expecting %d to %d.", n.Path(), have, least, most))
	}
}

// Items yields the items of a list in order. wrap is the name between the list
// and its numbers in AWS Query ("member"), empty for EC2 Query, whose lists are flat.
func (d *Decoder) Items(n *Node, wrap string) iter.Seq[*Node] {
	return func(yield func(*Node) bool) {
		items := d.list(n, wrap)
		if d.tooMany(n, len(items)) {
			return
		}
		for _, item := range items {
			if d.err != nil || !yield(item) { // the other items could only cost memory
				return
			}
		}
	}
}

func (d *Decoder) tooMany(n *Node, items int) bool {
	if items > maxItems {
		d.fail(apierr.New("InvalidParameterValue", "The parameter %s has %d items; the limit is %d.", n.Path(), items, maxItems))
	}
	return items > maxItems
}

func (d *Decoder) list(n *Node, wrap string) []*Node {
	if n.Kind == Element {
		return d.elementItems(n, wrap)
	}
	if n.Kind != Form {
		if !d.is(n, List) {
			return nil
		}
		return n.kids
	}
	if wrap == "" {
		return d.items(n)
	}
	if n.HasValue && n.Value == "" && len(n.kids) == 0 {
		d.found++
		return nil // AWS Query sends an empty list as "Name="
	}
	if n.HasValue {
		d.fail(apierr.New("InvalidQueryParameter", "The parameter %s is a list; number its items: %s.%s.1, %s.%s.2.", n.Path(), n.Path(), wrap, n.Path(), wrap))
		return nil
	}
	var inner *Node
	for _, k := range n.kids {
		if k.Name != wrap {
			d.Unknown(k)
			return nil
		}
		inner = k
	}
	return d.numbered(inner)
}

// items returns the items of an EC2 Query list. Some clients do not number a list's only item: "KeyName=a",
// "Filter.Name=vpc-id". An empty list counts as omitted.
func (d *Decoder) items(n *Node) []*Node {
	switch {
	case n.HasValue && len(n.kids) > 0:
		d.Unknown(n.kids[0])
		return nil
	case n.HasValue && n.Value == "":
		return nil
	case n.HasValue, !slices.ContainsFunc(n.kids, (*Node).numbered):
		return []*Node{n}
	}
	return d.numbered(n)
}

// numbered returns the parts of a list in the order of their numbers, which only give
// the order: they may have gaps, and begin with 0 or 1.
func (d *Decoder) numbered(n *Node) []*Node {
	if n.HasValue {
		d.fail(apierr.New("InvalidQueryParameter", "The parameter %s is a list; number its items: %s.1, %s.2.", n.Path(), n.Path(), n.Path()))
		return nil
	}
	if len(n.kids) > MaxListItems {
		d.fail(apierr.New("InvalidParameterValue", "The parameter %s has %d items; the limit is %d.", n.Path(), len(n.kids), MaxListItems))
		return nil
	}
	for _, k := range n.kids {
		if !k.numbered() {
			d.Unknown(k)
			return nil
		}
	}
	return slices.SortedFunc(slices.Values(n.kids), func(a, b *Node) int {
		return cmp.Or(cmp.Compare(len(a.Name), len(b.Name)), cmp.Compare(a.Name, b.Name))
	})
}

// Entries yields the keys of a map with their values. In a form, each entry is a numbered pair, and entry (usually
// "entry"), key and value are the names of its parts. entry is empty for flat maps.
func (d *Decoder) Entries(n *Node, entry, key, value string) iter.Seq2[string, *Node] {
	return func(yield func(string, *Node) bool) {
		if n.Kind != Form {
			if !d.is(n, Map) || d.tooMany(n, len(n.kids)) {
				return
			}
			for _, k := range n.kids {
				if d.err != nil || !yield(k.Name, k) {
					return
				}
			}
			return
		}
		seen := map[string]bool{}
		for item := range d.Items(n, entry) {
			k, v := item.Kid(key), item.Kid(value)
			for _, other := range item.kids {
				if other != k && other != v {
					d.Unknown(other)
					return
				}
			}
			if k == nil || v == nil {
				d.fail(apierr.New("MissingParameter", "The request must contain the parameters %s.%s and %s.%s", item.Path(), key, item.Path(), value))
				return
			}
			name := d.Text(k)
			if name == nil {
				return
			}
			if seen[*name] {
				d.invalid(k, "The key was specified more than once.")
				return
			}
			seen[*name] = true
			if !yield(*name, v) {
				return
			}
		}
	}
}
