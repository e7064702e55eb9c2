"""Evaluates AWS's endpoint rules, as botocore ships them, for each service that the Go files below a folder describe. It contacts nothing.

  rules.py table FOLDER   prints hosts.txt
  rules.py cases FOLDER   prints every service, region and variant with its host, for the test
"""
import pathlib
import re
import sys

import botocore
import botocore.loaders
from botocore.endpoint_provider import EndpointProvider
from botocore.exceptions import EndpointResolutionError

VARIANTS = {"plain": (False, False), "fips": (True, False), "dual": (False, True), "fips+dual": (True, True)}
NONE = ("-", "-")

loader = botocore.loaders.Loader()
partitions = loader.load_data("partitions")


def described(folder):
    """Returns the host label of each api.Service, by its ID."""
    labels = {}
    for path in pathlib.Path(folder).rglob("*.go"):
        if not path.name.endswith("_test.go"):
            text = path.read_text()
            found = re.findall(r'\bapi\.Service\{\s*ID: +"([^"]+)",\s*Host: +"([^"]+)"', text)
            if len(found) != len(re.findall(r"(?<!\])\bapi\.Service\{", text)):
                sys.exit(f"{path}: start each api.Service with its ID and its Host")
            labels.update(found)
    return dict(sorted(labels.items()))


def rules_of(service_id):
    """botocore names most folders after the ID, so those are tried first."""
    def letters(text):
        return re.sub("[^a-z0-9]", "", text.lower())

    names = loader.list_available_services("endpoint-rule-set-1")
    for name in sorted(names, key=lambda name: (letters(name) not in letters(service_id), -len(name))):
        if loader.load_service_model(name, "service-2")["metadata"]["serviceId"] == service_id:
            return EndpointProvider(loader.load_service_model(name, "endpoint-rule-set-1"), partitions)
    sys.exit(f"botocore has no service with the ID {service_id}")


def resolve(rules, region, variant):
    """Returns the host and the region to sign for."""
    fips, dual = VARIANTS[variant]
    try:
        endpoint = rules.resolve_endpoint(Region=region, UseFIPS=fips, UseDualStack=dual)
    except EndpointResolutionError:
        return NONE
    schemes = endpoint.properties.get("authSchemes", [{}])
    return endpoint.url.removeprefix("https://").rstrip("/"), schemes[0].get("signingRegion", region)


def regions_of(partition):
    """Returns the real regions, and last a made-up one that stands for those which AWS will add."""
    real = sorted(name for name in partition["regions"] if not name.endswith("-global"))
    return real + [real[0].rsplit("-", 2)[0] + "-future-9"]


def prefix_of(partition):
    return "*" if partition["id"] == "aws" else regions_of(partition)[-1].removesuffix("future-9") + "*"


def usual(partition, variant):
    fips, dual = VARIANTS[variant]
    suffix = partition["outputs"]["dualStackDnsSuffix" if dual else "dnsSuffix"]
    return "{service}" + ("-fips" if fips else "") + ".{region}." + suffix, "{region}"


def fill(pattern, label, region):
    return tuple(part.replace("{service}", label).replace("{region}", region) for part in pattern)


def table(labels):
    print(f"# Written by `make hosts` from the endpoint rules in botocore {botocore.__version__} (Apache License 2.0).")
    print("# service, regions, variant, host, region to sign for. A service is listed where it differs from *; - means that AWS has no such host.")
    for partition in partitions["partitions"]:
        for variant in VARIANTS:
            print("*", prefix_of(partition), variant, *usual(partition, variant), sep="\t")
    for service_id, label in labels.items():
        rules = rules_of(service_id)
        for partition in partitions["partitions"]:
            *real, future = regions_of(partition)
            for variant in VARIANTS:
                pattern = tuple(part.replace(future, "{region}") for part in resolve(rules, future, variant))
                if fill(pattern, label, future) != fill(usual(partition, variant), label, future):
                    print(service_id, prefix_of(partition), variant, *pattern, sep="\t")
                for region in real:
                    found = resolve(rules, region, variant)
                    if found != fill(pattern, label, region):
                        print(service_id, region, variant, *found, sep="\t")


def cases(labels):
    for service_id, label in labels.items():
        rules = rules_of(service_id)
        for partition in partitions["partitions"]:
            for region in regions_of(partition):
                for variant in VARIANTS:
                    print(service_id, label, region, variant, *resolve(rules, region, variant), sep="\t")


{"table": table, "cases": cases}[sys.argv[1]](described(sys.argv[2]))
