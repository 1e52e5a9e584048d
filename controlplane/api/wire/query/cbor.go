package query

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/fxamacker/cbor/v2"
)

var cborMode = func() cbor.DecMode {
	mode, err := cbor.DecOptions{
		DupMapKey: cbor.DupMapKeyEnforcedAPF, MaxNestedLevels: maxNesting, MaxArrayElements: maxValues, MaxMapPairs: maxValues,
		IntDec: cbor.IntDecConvertNone, ExtraReturnErrors: cbor.ExtraDecErrorNone,
	}.DecMode()
	if err != nil {
		panic(err) // a mistake in the options
	}
	return mode
}()

// ParseCBOR builds the tree of a CBOR document, as ParseJSON does.
func ParseCBOR(body []byte) (*Node, error) {
	root := &Node{Kind: Map, HasValue: true}
	if len(body) == 0 {
		return root, nil
	}
	if err := cborMode.Wellformed(body); err != nil {
		return nil, malformed(err.Error())
	}
	p := cborParser{rest: body}
	if err := p.value(root); err != nil {
		return nil, malformed(err.Error())
	}
	if root.Kind != Map {
		return nil, malformed("it must be a map")
	}
	return root, nil
}

// cborParser reads the lists and maps of a well-formed document itself, and leaves the other values to the library. The
// library limits the size of each list, but not their sum.
type cborParser struct {
	rest []byte
	seen int
}

// The major types of CBOR that contain other values, and the byte that ends one of indefinite length.
const (
	cborList, cborMap, cborTag = 4, 5, 6
	cborBreak                  = 0xff
)

// head returns the major type of the next value, its argument or -1 for an indefinite length, and what follows them.
func (p *cborParser) head() (major byte, argument int, rest []byte) {
	major, argument, rest = p.rest[0]>>5, int(p.rest[0]&31), p.rest[1:]
	switch {
	case argument == 31:
		return major, -1, rest
	case argument < 24:
		return major, argument, rest
	}
	width := 1 << (argument - 24)
	argument = 0
	for _, b := range rest[:width] {
		argument = argument<<8 | int(b)
	}
	return major, argument, rest[width:]
}

// scalar reads a value that contains no others.
func (p *cborParser) scalar() (v any, err error) {
	major, _, rest := p.head()
	if major == cborTag {
		major = rest[0] >> 5
	}
	if major >= cborList && major <= cborTag {
		return nil, errors.New("a member name or a tagged value is a list or a map")
	}
	p.rest, err = cborMode.UnmarshalFirst(p.rest, &v)
	return v, err
}

// value reads the next value into n. It leaves n without a value if that is null.
func (p *cborParser) value(n *Node) error {
	p.seen++
	if p.seen > maxValues {
		return errTooLarge
	}
	major, length, rest := p.head()
	if major != cborList && major != cborMap {
		v, err := p.scalar()
		n.Kind, n.HasValue = Form, false
		if err != nil || v == nil {
			return err
		}
		return n.fromCBOR(v)
	}

	n.Kind, n.HasValue, p.rest = Map, true, rest
	if major == cborList {
		n.Kind = List
	}
	for i := 0; i < length || (length < 0 && p.rest[0] != cborBreak); i++ {
		if err := p.member(n); err != nil {
			return err
		}
	}
	if length < 0 {
		p.rest = p.rest[1:]
	}
	return nil
}

func (p *cborParser) member(n *Node) error {
	var name string
	if n.Kind == List {
		name = strconv.Itoa(len(n.kids) + 1)
	} else {
		v, err := p.scalar()
		var isText bool
		if name, isText = v.(string); !isText {
			return cmp.Or(err, fmt.Errorf("%v is not a valid member name", v))
		}
	}

	k := n.child(name)
	switch err := p.value(k); {
	case err != nil:
		return err
	case k.HasValue:
		return n.add(k)
	case n.Kind == List:
		return errors.New("null in a list")
	}
	return nil // it was left out
}

func (n *Node) fromCBOR(v any) error {
	n.HasValue = true
	switch v := v.(type) {
	case string:
		n.Kind, n.Value = Text, v
	case []byte:
		n.Kind, n.Value = Bytes, string(v)
	case bool:
		n.Kind, n.Value = Bool, strconv.FormatBool(v)
	case uint64:
		n.Kind, n.Value = Number, strconv.FormatUint(v, 10)
	case int64:
		n.Kind, n.Value = Number, strconv.FormatInt(v, 10)
	case float64:
		n.Kind, n.Value = Number, strconv.FormatFloat(v, 'g', -1, 64)
		if v == math.Trunc(v) && math.Abs(v) < 1<<53 { // clients may encode integers as floats
			n.Value = strconv.FormatInt(int64(v), 10)
		}
	case time.Time:
		n.Kind, n.Value = Number, strconv.FormatFloat(float64(v.UnixMilli())/1000, 'f', -1, 64)
	default:
		return fmt.Errorf("a value of %s has the unsupported type %T", n.Path(), v)
	}
	return nil
}
