package resource

import (
	"slices"
	"strings"

	"reclaim/engine/model/value"
)

// The types that write SSM parameters.
const (
	ParameterType    = "AWS::SSM::Parameter"
	ExportWriterType = "Custom::CrossRegionExportWriter" // the producing side of the CDK's cross-Region references
)

// ParameterValue is the property of ParameterType that a LookupParameter reads.
const ParameterValue = "Value"

// A Parameter identifies an SSM parameter within an account.
type Parameter struct{ Region, Name string }

// WrittenParameters returns the SSM parameters that a resource with these properties writes, and their values. region
// is the Region of the resource's stack.
func WrittenParameters(typ, region, physical string, properties value.Map) map[Parameter]value.Value {
	switch typ {
	case ParameterType:
		return map[Parameter]value.Value{{Region: region, Name: physical}: properties[ParameterValue]}
	case ExportWriterType:
		writer := properties["WriterProps"].Fields()
		written := map[Parameter]value.Value{}
		for name, v := range writer["exports"].Fields() {
			written[Parameter{Region: writer.Text("region"), Name: name}] = v
		}
		return written
	}
	return nil
}

// ReadsParameter reports whether a custom resource's handler is assumed to read an SSM parameter, in any Region. That is
// the case if the properties contain the whole name as a value or as a key, also inside a JSON string.
func ReadsParameter(typ string, properties value.Map, name string) bool {
	hasHandler := IsCustom(typ) && !HandledByReclaim(properties)
	return hasHandler && typ != ExportWriterType && containsName(value.OfMap(properties), name)
}

func containsName(v value.Value, name string) bool {
	v = decodeJSON(v)
	if v.Kind() == value.String {
		return v.Reveal() == name
	}
	for key, member := range v.Fields() {
		if key == name || containsName(member, name) {
			return true
		}
	}
	return slices.ContainsFunc(v.Items(), func(item value.Value) bool { return containsName(item, name) })
}

// SameParameterName reports whether two names mean one SSM parameter. A name of one level may omit its first slash.
func SameParameterName(a, b string) bool {
	bare := strings.TrimPrefix(a, "/")
	return a == b || (bare == strings.TrimPrefix(b, "/") && !strings.Contains(bare, "/"))
}
