// Package spec has what AWS publishes about CloudFormation's resource types. update.py copies it.
package spec

import (
	"bytes"
	"compress/gzip"
	_ "embed"
	"encoding/json"
	"sync"
)

// Shape is the form of a value. The zero Shape accepts any value.
type Shape struct {
	Kind     string // object, list, string, integer, number or boolean
	Members  map[string]*Shape
	Required []string
	Item     *Shape
}

// The kinds that contain other values.
const (
	Object = "object"
	List   = "list"
)

// Type is a resource type. Its Members are its properties.
type Type struct {
	Shape
	// Attributes are the names that Fn::GetAtt accepts.
	Attributes []string
	// CreateOnly are the properties whose change replaces the resource.
	CreateOnly []string
}

//go:embed types.json.gz
var packed []byte

var types = sync.OnceValue(func() (all map[string]*Type) {
	z, err := gzip.NewReader(bytes.NewReader(packed))
	if err == nil {
		err = json.NewDecoder(z).Decode(&all)
	}
	if err != nil {
		panic(err) // the file is part of the program
	}
	return all
})

// Of returns a type, such as AWS::EC2::VPC, or nil if types.txt does not list it.
func Of(name string) *Type { return types()[name] }
