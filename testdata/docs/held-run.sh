# RUN is the held release of the stack shop.
RUN=$(reclaim status shop | grep -oE '(release|run) e-[0-9a-f]{8}' | cut -d ' ' -f 2)
