# RUN is the held release of the stack shop.
RUN=$(reclaim status shop | grep -o 'release e-[0-9a-f]*' | cut -d ' ' -f 2)
