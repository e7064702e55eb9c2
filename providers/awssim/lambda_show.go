package awssim

import (
	"crypto/sha256"
	"encoding/hex"
	"time"
)

const noAddress = "Lambda was not able to set up VPC access: the subnet has no free IP address."

// show is a function's configuration as reads and changes answer it.
func (f *Function) show(now time.Time) map[string]any {
	state, update := f.status(now)
	out := map[string]any{
		"FunctionName":     f.Name,
		"FunctionArn":      f.arn(),
		"Role":             f.Role,
		"CodeSize":         f.CodeSize,
		"CodeSha256":       f.CodeSha256,
		"Description":      f.Description,
		"Timeout":          f.Timeout,
		"MemorySize":       f.MemorySize,
		"Version":          "$LATEST",
		"LastModified":     f.ModifiedAt.UTC().Format(functionDateForm),
		"RevisionId":       f.Revision,
		"PackageType":      f.PackageType,
		"Architectures":    f.Architectures,
		"TracingConfig":    f.TracingConfig,
		"EphemeralStorage": f.EphemeralStorage,
		"LoggingConfig":    f.LoggingConfig,
		"SnapStart":        map[string]string{"ApplyOn": f.SnapStart.ApplyOn, "OptimizationStatus": "Off"},
		"State":            state,
	}
	if state == "Pending" {
		out["StateReason"] = "The function is being created."
		out["StateReasonCode"] = "Creating"
	}
	if state == "Failed" {
		out["StateReason"] = noAddress
		out["StateReasonCode"] = "SubnetOutOfIPAddresses"
	}
	if update == "Failed" {
		out["LastUpdateStatusReason"] = noAddress
		out["LastUpdateStatusReasonCode"] = "SubnetOutOfIPAddresses"
	}
	optional := map[string]any{
		"LastUpdateStatus": update,
		"Handler":          f.Handler,
		"Runtime":          f.Runtime,
		"KMSKeyArn":        f.KMSKeyArn,
	}
	for k, v := range optional {
		if v != "" {
			out[k] = v
		}
	}
	if f.Environment != nil {
		out["Environment"] = f.Environment
	}
	if v := f.VpcConfig; v != nil {
		out["VpcConfig"] = map[string]any{
			"SubnetIds":               orNone(v.SubnetIds),
			"SecurityGroupIds":        orNone(v.SecurityGroupIds),
			"VpcId":                   v.vpcID(),
			"Ipv6AllowedForDualStack": v.Ipv6AllowedForDualStack,
		}
	}
	if len(f.Layers) > 0 {
		layers := []map[string]any{}
		for _, arn := range f.Layers {
			layers = append(layers, map[string]any{"Arn": arn, "CodeSize": 1024})
		}
		out["Layers"] = layers
	}
	f.showExtras(out)
	return withNulls(out, "DeadLetterConfig", "DurableConfig", "Environment", "FileSystemConfigs", "Handler",
		"ImageConfigResponse", "KMSKeyArn", "LastUpdateStatus", "LastUpdateStatusReason", "LastUpdateStatusReasonCode",
		"Layers", "Runtime", "StateReason", "StateReasonCode", "TenancyConfig", "VpcConfig")
}

// withNulls sets each missing member to null, as Lambda does in its responses.
func withNulls(response map[string]any, members ...string) map[string]any {
	for _, name := range members {
		if _, isSet := response[name]; !isSet {
			response[name] = nil
		}
	}
	return response
}

func (f *Function) showExtras(out map[string]any) {
	if f.DeadLetterConfig != nil {
		out["DeadLetterConfig"] = f.DeadLetterConfig
	}
	if f.FileSystemConfigs != nil {
		out["FileSystemConfigs"] = f.FileSystemConfigs
	}
	if f.ImageConfig != nil {
		out["ImageConfigResponse"] = map[string]any{"ImageConfig": f.ImageConfig}
	}
	if f.DurableConfig != nil {
		out["DurableConfig"] = f.DurableConfig
	}
	if f.TenancyConfig != nil {
		out["TenancyConfig"] = f.TenancyConfig
	}
}

// orNone turns nil into an empty list, so that JSON shows [] and not null.
func orNone(list []string) []string {
	if list == nil {
		return []string{}
	}
	return list
}

// vpcID is the VPC that the first subnet would lie in, or "" if the function was taken out of it.
func (v *VpcConfig) vpcID() string {
	if len(v.SubnetIds) == 0 {
		return ""
	}
	sum := sha256.Sum256([]byte(v.SubnetIds[0]))
	return "vpc-" + hex.EncodeToString(sum[:8])
}
