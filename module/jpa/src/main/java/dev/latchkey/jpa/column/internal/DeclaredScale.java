package dev.latchkey.jpa.column.internal;

import dev.latchkey.sql.internal.syntax.Sql;
import dev.latchkey.sql.internal.syntax.Token;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Member;
import org.hibernate.mapping.Column;
import org.hibernate.models.spi.MemberDetails;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.FieldVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.util.ClassUtils;

/**
 * Finds the scale that a mapping declares. Zero is also the default of {@code @Column}, and only
 * the class file shows whether it was written: rounding by mistake would drop every fraction.
 */
final class DeclaredScale extends ClassVisitor {

  private static final String COLUMN = Type.getDescriptor(jakarta.persistence.Column.class);

  private final String member;
  private boolean isWritten;

  private DeclaredScale(String member) {
    super(SpringAsmInfo.ASM_VERSION);
    this.member = member;
  }

  /**
   * Returns the declared scale of a column, or null. A {@code columnDefinition} replaces the other
   * elements of its annotation.
   *
   * @param override what replaces the member's own {@code @Column}, if anything
   */
  static @Nullable Integer of(
      Column column, jakarta.persistence.@Nullable Column override, MemberDetails member) {
    jakarta.persistence.Column annotation =
        override == null
            ? member.getDirectAnnotationUsage(jakarta.persistence.Column.class)
            : override;
    Integer scale = column.getScale();
    if (scale == null) { // Hibernate keeps a scale only with a precision
      scale = annotation == null || annotation.scale() == 0 ? null : annotation.scale();
    } else if (scale == 0 && (override != null || !isWritten(member.toJavaMember()))) {
      scale = null;
    }
    return scale == null || annotation == null
        ? scale
        : inDefinition(annotation.columnDefinition(), scale);
  }

  /**
   * Reads the scale from a {@code columnDefinition}. A type for text or bytes describes the
   * ciphertext, and says nothing about digits.
   */
  private static @Nullable Integer inDefinition(String definition, int declared) {
    Sql type = Sql.read(definition).orElse(null);
    if (type == null || !type.at(0).is("numeric", "decimal", "dec", "number")) {
      return declared;
    }
    Token scale = type.inside(1).at(2);
    return scale.kind() == Token.Kind.NUMBER ? Integer.valueOf(scale.text()) : null;
  }

  private static boolean isWritten(Member member) {
    Class<?> owner = member.getDeclaringClass();
    DeclaredScale visitor = new DeclaredScale(member.getName());
    try (InputStream file = owner.getResourceAsStream(ClassUtils.getClassFileName(owner))) {
      new ClassReader(file).accept(visitor, ClassReader.SKIP_CODE);
    } catch (IOException ex) {
      return false; // a native image has no class files
    }
    return visitor.isWritten;
  }

  @Override
  public FieldVisitor visitField(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      @Nullable Object value) {
    return new FieldVisitor(api) {
      @Override
      public @Nullable AnnotationVisitor visitAnnotation(String type, boolean isVisible) {
        return annotation(name, type);
      }
    };
  }

  @Override
  public MethodVisitor visitMethod(
      int access,
      String name,
      String descriptor,
      @Nullable String signature,
      String @Nullable [] exceptions) {
    return new MethodVisitor(api) {
      @Override
      public @Nullable AnnotationVisitor visitAnnotation(String type, boolean isVisible) {
        return annotation(name, type);
      }
    };
  }

  private @Nullable AnnotationVisitor annotation(String name, String type) {
    if (!name.equals(member) || !type.equals(COLUMN)) {
      return null;
    }
    return new AnnotationVisitor(api) {
      @Override
      public void visit(String element, Object value) {
        isWritten |= element.equals("scale") && value.equals(0);
      }
    };
  }
}
