package store

import (
	"encoding/binary"
	"errors"
	"hash/crc32"

	bolt "go.etcd.io/bbolt"
)

// A stored value ends in sumMark and the CRC-32C of its bucket, key and content. That detects changed bytes and misplaced values.
// JSON never contains the mark. A value without it was edited in, or is older than schema 2.
const (
	sumMark = 0x01
	sumSize = 5
)

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

var errSum = errors.New("its checksum differs from its content")

func sumOf(bucket, key string, value []byte) uint32 {
	return crc32.Update(crc32.Update(0, castagnoli, []byte(bucket+"\x00"+key+"\x00")), castagnoli, value)
}

// appendSum appends the checksum of b.
func appendSum(b []byte, bucket, key string) []byte {
	return binary.BigEndian.AppendUint32(append(b, sumMark), sumOf(bucket, key, b))
}

// stripSum verifies and strips a stored value's checksum.
func stripSum(bucket, key string, stored []byte) ([]byte, error) {
	at := len(stored) - sumSize
	if at < 0 || stored[at] != sumMark {
		return stored, nil
	}
	if binary.BigEndian.Uint32(stored[at+1:]) != sumOf(bucket, key, stored[:at]) {
		return nil, errSum
	}
	return stored[:at:at], nil
}

// addSums migrates schema 1 to 2 by adding a checksum to every value.
func addSums(btx *bolt.Tx) error {
	for _, name := range buckets {
		b := btx.Bucket([]byte(name))
		if b == nil { // a later schema adds it
			continue
		}
		var keys []string
		if err := b.ForEach(func(k, _ []byte) error { keys = append(keys, string(k)); return nil }); err != nil {
			return err
		}
		for _, key := range keys {
			value := append([]byte{}, b.Get([]byte(key))...)
			if err := b.Put([]byte(key), appendSum(value, name, key)); err != nil {
				return err
			}
		}
	}
	return nil
}

// verifyAll returns record.ErrDamaged unless every value has a checksum that fits.
func (v *view) verifyAll() error {
	for _, bucket := range buckets {
		err := v.scan(bucket, "", "", func(key string, stored []byte) error {
			if value, err := stripSum(bucket, key, stored); err != nil || len(value) == len(stored) {
				return v.undecodable(bucket, key, errSum)
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
