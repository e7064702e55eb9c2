"""Python runs this as sitecustomize before moto starts. It saves a third of moto's time, and changes none of its answers."""
import functools
import gc
import logging

gc.set_threshold(200_000)  # By default, the collector goes through all of moto's modules again and again.
logging.disable(logging.INFO)  # It would log each request.

try:
    from moto import backends
except ImportError:
    pass  # A launcher may run in another Python than moto's.
else:
    # moto would list its own 170 folders for each request.
    backends.list_of_moto_modules = functools.partial(list, tuple(backends.list_of_moto_modules()))
