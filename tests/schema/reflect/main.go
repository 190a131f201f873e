// Writes the Go types that are reachable from v1.PodTemplateSpec as gzip-compressed JSON.
// `cargo xtask schema 1.NN` builds it against that release of k8s.io/api.
package main

import (
	"compress/gzip"
	"encoding/json"
	"log"
	"os"
	"reflect"
	"slices"
	"strings"

	core "k8s.io/api/core/v1"
)

type definition struct {
	Kind     string  `json:"kind"`
	DumpName string  `json:"dumpName"`
	Key      string  `json:"key,omitempty"`
	Elem     string  `json:"elem,omitempty"`
	Fields   []field `json:"fields,omitempty"`
}

type field struct {
	GoName    string `json:"goName"`
	JSONName  string `json:"jsonName"`
	GoType    string `json:"goType"`
	DumpType  string `json:"dumpType"`
	Embedded  bool   `json:"embedded"`
	Inline    bool   `json:"inline"`
	OmitEmpty bool   `json:"omitempty"`
	Exported  bool   `json:"exported"`
}

// Both packages print as v1, so the table gives them distinct names.
var packageNames = map[string]string{
	"k8s.io/api/core/v1":                   "core",
	"k8s.io/apimachinery/pkg/apis/meta/v1": "meta",
}

var types = map[string]definition{}

// define adds a type and its parts to the table, and returns its name there.
func define(t reflect.Type) string {
	if t.PkgPath() == "" {
		switch t.Kind() {
		case reflect.Pointer:
			return "*" + define(t.Elem())
		case reflect.Slice:
			return "[]" + define(t.Elem())
		case reflect.Map:
			return "map[" + define(t.Key()) + "]" + define(t.Elem())
		default:
			return t.String()
		}
	}
	name := t.String()
	if packageName, ok := packageNames[t.PkgPath()]; ok {
		name = packageName + "." + t.Name()
	}
	if _, seen := types[name]; seen {
		return name
	}
	d := definition{Kind: t.Kind().String(), DumpName: t.String()}
	types[name] = d
	switch t.Kind() {
	case reflect.Map:
		d.Key, d.Elem = define(t.Key()), define(t.Elem())
	case reflect.Slice:
		d.Elem = define(t.Elem())
	case reflect.Struct:
		// A time zone is never hashed field by field.
		for i := 0; i < t.NumField() && name != "time.Location"; i++ {
			d.Fields = append(d.Fields, defineField(t.Field(i)))
		}
	}
	types[name] = d
	return name
}

func defineField(f reflect.StructField) field {
	tag, tagged := f.Tag.Lookup("json")
	options := strings.Split(tag, ",")
	return field{
		GoName:    f.Name,
		JSONName:  options[0],
		GoType:    define(f.Type),
		DumpType:  f.Type.String(),
		Embedded:  f.Anonymous,
		Inline:    f.Anonymous && tagged && options[0] == "",
		OmitEmpty: slices.Contains(options[1:], "omitempty"),
		Exported:  f.IsExported(),
	}
}

// The arguments are the version of k8s.io/api and the output file.
func main() {
	root := define(reflect.TypeFor[core.PodTemplateSpec]())
	file, err := os.Create(os.Args[2])
	check(err)
	compressed := gzip.NewWriter(file)
	check(json.NewEncoder(compressed).Encode(map[string]any{"apiTag": os.Args[1], "root": root, "types": types}))
	check(compressed.Close())
	check(file.Close())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
